import type { Rules } from './rules.ts';

type SettledRules = Pick<Rules, 'keptInstances' | 'reportsRecorded'>;

/**
 * The durable watermark: every node has the chosen values up to this instance on disk. They need not stay in memory, because no
 * node will ask for them, even after a restart: coordinators and learners ask only about instances above those that they know to be
 * chosen. Followers report the state of their disk to the leader, and the leader reports the minimum to all. protocol.md 4.8.
 */
export class Settled {
  readonly #rules: SettledRules;
  readonly #self: number;
  /**
   * The instance up to which each node is known to have everything on disk. It never decreases, because a node keeps
   * each value or a snapshot of it.
   */
  readonly #recorded: number[];
  #heard = 0;

  /** `self`: the index of this node among `nodes` nodes. */
  constructor(rules: SettledRules, self: number, nodes: number) {
    this.#rules = rules;
    this.#self = self;
    this.#recorded = Array.from({ length: nodes }, () => 0);
  }

  /**
   * The field for the answer to a heartbeat; absent while there is nothing to drop. `known`: this node knows all values up
   * to this instance.
   */
  ofThisNode(known: number): Readonly<{ recorded?: number }> {
    const recorded = this.#rules.reportsRecorded(this.#recorded[this.#self] ?? 0, known);
    return recorded > this.#rules.keptInstances ? { recorded } : {};
  }

  /** The field for a heartbeat; absent while there is nothing to drop. */
  get ofAll(): Readonly<{ settled?: number }> {
    const settled = this.#through;
    return settled > this.#rules.keptInstances ? { settled } : {};
  }

  /** Instances up to this one may be dropped from memory. */
  get forgettable(): number {
    return this.#through - this.#rules.keptInstances;
  }

  /** Records that `node` has everything up to `instance` on disk. */
  onRecorded(node: number, instance: number): void {
    this.#recorded[node] = Math.max(instance, this.#recorded[node] ?? 0);
  }

  /** Records the watermark that a leader reported. */
  onSettled(instance: number): void {
    this.#heard = Math.max(this.#heard, instance);
  }

  get #through(): number {
    return Math.max(this.#heard, Math.min(...this.#recorded));
  }
}
