import { OperatingError } from '#foundation';
import type { Clock } from '#interfaces';
import type { FaultyNode, NodeLife } from '../faulty-node.ts';
import { waitOnClock } from '../wait-on-clock.ts';

/** A node that is an object in this process, and runs in virtual time. */
export type SimNode = Readonly<{
  name: string;
  isRunning: boolean;
  isReady: boolean;
  isPaused: boolean;
  incarnation: number;
  steps: number;
  status: Readonly<{ leaseReads: unknown }> | null;
  clock: Readonly<{ runAt(rate: number): void; setWallOffset(offsetMs: number): void }>;
  replicaClocks: Readonly<{ wallMs: number; monotonicMs: number }>;
  start(): void;
  crash(): void;
  pause(): void;
  resume(): void;
}>;

/** A simulated node for faults that kill, start and stop nodes repeatedly. */
export class SimFaultyNode implements FaultyNode {
  readonly node: string;
  readonly #simulated: SimNode;
  readonly #clock: Clock;
  readonly #guarded: (act: () => void) => void;

  /** `guarded` applies a change and lets the oracles check it. */
  constructor(simulated: SimNode, { clock, guarded }: Readonly<{ clock: Clock; guarded: (act: () => void) => void }>) {
    this.node = simulated.name;
    this.#simulated = simulated;
    this.#clock = clock;
    this.#guarded = guarded;
  }

  async life(): Promise<NodeLife | null> {
    const { isRunning, isPaused, incarnation } = this.#simulated;
    if (!isRunning) return null;
    return { key: String(incarnation), process: `incarnation ${incarnation}`, state: isPaused ? 'T' : 'S' };
  }

  signal(name: NodeJS.Signals): void {
    if (!this.#simulated.isRunning) return;
    if (name === 'SIGSTOP') this.#simulated.pause();
    if (name === 'SIGCONT') this.#guarded(() => this.#simulated.resume());
  }

  async kill(): Promise<void> {
    this.#guarded(() => this.#simulated.crash());
  }

  async start(timeoutMs: number): Promise<void> {
    if (!this.#simulated.isRunning) this.#simulated.start();
    await this.ready(timeoutMs);
  }

  recover({ timeoutMs }: Readonly<{ timeoutMs: number }>): Promise<void> {
    return this.start(timeoutMs);
  }

  async ready(timeoutMs: number): Promise<void> {
    if (await waitOnClock(this.#clock, () => this.#simulated.isReady, { timeoutMs })) return;
    throw new OperatingError('NODE_NOT_READY', `${this.node} was not ready within ${timeoutMs} ms.`);
  }

  async isHealthy(): Promise<boolean> {
    return this.#simulated.isReady && !this.#simulated.isPaused;
  }
}
