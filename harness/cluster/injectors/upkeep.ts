import type { Fault, StartAs } from '#interfaces';

/** What the upkeep does to its node. Neither waits longer than it has to: `kill` until the exit, and `start` until the process exists. */
export type UpkeepParts = Readonly<{
  isRunning(): boolean;
  kill(): Promise<void>;
  start(as: StartAs): Promise<void>;
}>;

/**
 * Keeps a node down or running for the faults at places, which strike whatever other faults do to it. The node runs if no such fault holds it,
 * and if the others have last asked for its start.
 */
export class Upkeep {
  /** The start that the others have last asked for; null: they have asked for its end. */
  wanted: StartAs | null = null;
  readonly #node: UpkeepParts;
  readonly #holders = new Set<object>();
  #errors: Fault[] = [];
  #isStarting = false;

  constructor(node: UpkeepParts) {
    this.#node = node;
  }

  /** Whether a start has to wait for a release. */
  get isHeld(): boolean {
    return this.#holders.size > 0;
  }

  /** Whether the node, if it is down, will come back. */
  get isExpectedBack(): boolean {
    return this.wanted !== null && (this.isHeld || this.#isStarting);
  }

  /** The errors that this life has met. They excuse its exit, however late that comes. */
  get excuses(): readonly Fault[] {
    return this.#errors;
  }

  /** The node is not started until `release`. */
  hold(holder: object): void {
    this.#holders.add(holder);
  }

  /** Kills the node. It is not started until `release`. */
  async holdDown(holder: object): Promise<void> {
    this.#holders.add(holder);
    await this.#node.kill();
  }

  /** The node has met an error, so it may exit. Until `release` it then stays down, and later it is restarted at once. */
  noteError(holder: object, fault: Fault): void {
    this.#holders.add(holder);
    this.#errors.push(fault);
  }

  /** Starts the node if it is down, unless somebody else keeps it so. @throws OperatingError */
  async release(holder: object): Promise<void> {
    this.#holders.delete(holder);
    if (this.wanted === null || this.isHeld || this.#node.isRunning()) return;
    this.#isStarting = true;
    await this.#node.start(this.wanted).finally(() => (this.#isStarting = false));
  }

  /** A node that has met an error may look healthy and still refuse some work. So the final checks get a new life. */
  get needsRenewal(): boolean {
    return this.#errors.length > 0 && this.#node.isRunning();
  }

  async renew(): Promise<void> {
    if (!this.needsRenewal) return;
    await this.holdDown(this);
    await this.release(this);
  }

  /** The node has ended on purpose, and expects a supervisor to start it again. @throws OperatingError */
  async restartAfter(pause: Promise<unknown>): Promise<void> {
    this.#holders.add(pause);
    await pause;
    await this.release(pause);
  }

  noteStart(): void {
    this.#errors = [];
    this.wanted &&= 'restart';
  }

  /** Call it after an exit that is excused. */
  async noteExit(): Promise<void> {
    if (this.#errors.length > 0) await this.release(this.#errors);
  }
}
