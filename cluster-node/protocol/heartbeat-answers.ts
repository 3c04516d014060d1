import type { NodeSet } from '#quorums';
import type { Step } from './step.ts';

/** Tracks the nodes that sent a message recently: for a leader, the answers to its heartbeats. protocol.md 4.9. */
export class HeartbeatAnswers {
  readonly #self: number;
  /** Minus infinity for a node that never answered. */
  readonly #answeredAtMs: Float64Array;
  #weakSinceMs: number | null = null;

  /** `self`: the index of this node among `nodes` nodes. */
  constructor(self: number, nodes: number) {
    this.#self = self;
    this.#answeredAtMs = new Float64Array(nodes).fill(Number.NEGATIVE_INFINITY);
  }

  /** Counts all nodes as answering now. */
  restart(step: Step): void {
    this.#answeredAtMs.fill(step.nowMs);
    this.#weakSinceMs = null;
  }

  record(from: number, step: Step): void {
    this.#answeredAtMs[from] = step.nowMs;
  }

  /** The nodes that answered recently, this one included. */
  latest(step: Pick<Step, 'nowMs' | 'pace'>): NodeSet {
    let set: NodeSet = 1 << this.#self;
    for (let node = 0; node < this.#answeredAtMs.length; node += 1) {
      if (step.nowMs - (this.#answeredAtMs[node] ?? 0) < step.pace.silenceMs) set |= 1 << node;
    }
    return set;
  }

  /** The nodes that answered after `sinceMs`, this one included. */
  after(sinceMs: number): NodeSet {
    return this.#answeredAtMs.reduce((set, atMs, node) => (atMs > sinceMs ? set | (1 << node) : set), 1 << this.#self);
  }

  /**
   * True once the answering nodes have failed `isEnough` for an election timeout. Call it regularly: it measures the
   * time between calls.
   */
  areTooFew(isEnough: (answering: NodeSet) => boolean, step: Step): boolean {
    if (isEnough(this.latest(step))) {
      this.#weakSinceMs = null;
      return false;
    }
    this.#weakSinceMs ??= step.nowMs;
    return step.nowMs - this.#weakSinceMs >= step.pace.electionTimeoutMs;
  }
}
