import type { NodeSet } from '#quorums';
import { broadcastExcept } from './broadcast.ts';
import { type Round, roundOf, roundOwner } from './round.ts';
import type { Rounds } from './rounds.ts';
import type { Rules } from './rules.ts';
import type { Step } from './step.ts';

/**
 * Keeps the follower of an irreplaceable leader from becoming a candidate until a phase-1 quorum has answered its probes. A candidate
 * that cannot win would still collect promises, and so end the only round that can decide anything. protocol.md 4.9.
 */
export class ElectionProbe {
  readonly #self: number;
  readonly #rules: Pick<Rules, 'nextNumber'>;
  readonly #rounds: Rounds;
  /** The round of the irreplaceable leader; null: there is none. */
  #guarded: Round | null = null;
  /** The nodes that have answered since the leader's last heartbeat; 0: no probe was sent. */
  #answered: NodeSet = 0;

  constructor(self: number, rules: Pick<Rules, 'nextNumber'>, rounds: Rounds) {
    this.#self = self;
    this.#rules = rules;
    this.#rounds = rounds;
  }

  /** Sets the round of the irreplaceable leader; null: this node may become a candidate without a probe. */
  guard(round: Round | null): void {
    this.#guarded = round;
    this.#answered = 0;
  }

  /** Handles a probe of `round`. If it comes from the leader of that round, this node may have missed its last heartbeats. */
  onProbe(from: number, round: Round): void {
    if (from === roundOwner(round)) this.#guarded ??= round;
  }

  /** Handles an election timeout. Returns true if this node may become a candidate; otherwise it sends a probe. */
  onTimeout(step: Step): boolean {
    if (this.#guarded === null) return true;
    this.#answered |= 1 << this.#self;
    broadcastExcept(1 << this.#self, this.#rounds.nodes, { kind: 'probe', round: this.#guarded }, step);
    return false;
  }

  /** Handles the answer to a probe of `round`. Returns true if this node may now begin a round above `highestSeen`. */
  onAnswer(from: number, round: Round, highestSeen: Round): boolean {
    if (round !== this.#guarded || this.#answered === 0) return false;
    this.#answered |= 1 << from;
    const next = roundOf(this.#rules.nextNumber([highestSeen], this.#rounds.latest), this.#self, 0);
    return this.#rounds.phase1Families(next).every((quorums) => quorums.isPhase1(this.#answered));
  }
}
