import type { Host } from '../machine/host.ts';
import type { Thread } from '../processes/thread.ts';
import { Timer } from './agenda.ts';
import type { Deadline } from './host-clock.ts';
import { timeWords } from './time-values.ts';

/** A timer that may repeat. */
export class Interval {
  readonly #host: Host;
  readonly #timer: Timer;
  #deadline: Deadline | null = null;
  #everyNs = 0;

  constructor(host: Host, expire: () => void) {
    this.#host = host;
    this.#timer = new Timer(() => {
      this.set(this.#everyNs === 0 ? null : host.clock.after(this.#everyNs), this.#everyNs);
      expire();
    });
  }

  get leftNs(): number {
    return this.#deadline === null ? 0 : Math.max(1, this.#host.clock.leftNs(this.#deadline));
  }

  set(deadline: Deadline | null, everyNs: number): void {
    [this.#deadline, this.#everyNs] = [deadline, everyNs];
    this.schedule();
  }

  schedule(): void {
    const { clock, world } = this.#host;
    if (this.#deadline === null) world.agenda.clear(this.#timer);
    else world.agenda.set(this.#timer, clock.trueNs(this.#deadline));
  }

  /** Writes a `struct itimerval` or `struct itimerspec`. */
  give({ memory }: Thread, address: number, unitNs: number): void {
    if (address !== 0)
      memory.writeWords(address, ...timeWords(this.#everyNs, unitNs), ...timeWords(this.leftNs, unitNs));
  }
}
