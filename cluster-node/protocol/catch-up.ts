import type { ReplicaConfiguration } from './configuration.ts';
import type { Learner } from './learner.ts';
import type { ChosenEntry } from './messages.ts';
import type { Rules } from './rules.ts';
import type { Step } from './step.ts';

const entriesPerAnswer = 256;
/** An answer ends after the first value that takes it past this many characters, so that it always fits into a frame. */
const lengthPerAnswer = 5 * 1024 * 1024;

/** Fetches decisions that this node missed, and answers the same request of other nodes. protocol.md 4.5. */
export class CatchUp {
  readonly #others: readonly number[];
  readonly #learner: Learner;
  readonly #rules: Pick<Rules, 'nodeToAsk'>;
  #leaderChosenThrough = 0;
  #askedAtMs = Number.NEGATIVE_INFINITY;
  #askedFrom = 0;

  constructor(
    { names, self }: Pick<ReplicaConfiguration, 'names' | 'self'>,
    learner: Learner,
    rules: Pick<Rules, 'nodeToAsk'>,
  ) {
    this.#rules = rules;
    this.#others = names.map((_, node) => node).filter((node) => node !== self);
    this.#learner = learner;
  }

  /** The complete state, for comparing replicas at the same clock time. */
  describe(): unknown {
    return [this.#leaderChosenThrough, this.#askedFrom];
  }

  /** Asks `peer` for the missing decisions. The same request is sent at most once per heartbeat. */
  ask(peer: number, step: Step): void {
    const from = this.#learner.chosenThrough + 1;
    if (this.#askedFrom === from && step.nowMs - this.#askedAtMs < step.pace.heartbeatMs) return;
    this.#askedFrom = from;
    this.#askedAtMs = step.nowMs;
    step.send(peer, { kind: 'learn', from });
  }

  /** Alternates between asking the leader and the other nodes, because any node may know the missing decision. */
  askAnyNode(leader: number | null, step: Step): void {
    const turn = Math.floor(step.nowMs / step.pace.heartbeatMs);
    const peer =
      turn % 2 === 0 && leader !== null ? leader : this.#others[this.#rules.nodeToAsk(turn, this.#others.length)];
    if (peer !== undefined) this.ask(peer, step);
  }

  /**
   * Handles the number of decisions that the leader reports. Asks for decisions only if this node still lacks some that the
   * previous heartbeat reported.
   */
  onHeartbeat(leader: number, chosenThrough: number, step: Step): void {
    if (this.#learner.chosenThrough < this.#leaderChosenThrough) this.ask(leader, step);
    this.#leaderChosenThrough = chosenThrough;
  }

  /** Asks for more decisions after an answer that was full. */
  onEntries(from: number, entries: readonly ChosenEntry[], step: Step): void {
    if (entries.length >= entriesPerAnswer || lengthOf(entries) > lengthPerAnswer) this.ask(from, step);
  }

  answer(to: number, from: number, step: Step): void {
    const entries = this.#learner.chosenFrom(from, entriesPerAnswer, lengthPerAnswer);
    if (entries.length === 0) return;
    step.send(to, { kind: 'chosen', entries, next: this.#learner.highestSeen + 1 });
  }
}

function lengthOf(entries: readonly ChosenEntry[]): number {
  return entries.reduce((length, [, value]) => length + value.length, 0);
}
