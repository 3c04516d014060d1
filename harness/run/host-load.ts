import { availableParallelism, loadavg } from 'node:os';
import type { Clock } from '#ports';

const everyMs = 1000;

/** The load average per processor of this machine during a run, averaged over one minute. */
export class HostLoad {
  readonly #clock: Clock;
  readonly #tasks: () => number;
  #highest = 0;

  /** `tasks` returns the one-minute load average; 0 where it is unknown. */
  constructor(clock: Clock, tasks: () => number = () => loadavg()[0] ?? 0) {
    this.#clock = clock;
    this.#tasks = tasks;
  }

  /** The highest value. */
  get perProcessor(): number {
    return this.#highest / availableParallelism();
  }

  /** Samples once a second. Returns normally when `signal` aborts. */
  async run(signal: AbortSignal): Promise<void> {
    while (!signal.aborted) {
      this.#highest = Math.max(this.#highest, this.#tasks());
      await this.#clock.sleep(everyMs, signal).catch(() => undefined);
    }
  }
}
