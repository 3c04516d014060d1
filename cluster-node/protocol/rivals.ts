import { fullNodeSet, type NodeSet, nodeSetSize } from '#quorums';
import { type Pick, votersByValue } from './decide.ts';
import type { Learner } from './learner.ts';
import type { OpenProposals } from './open-proposals.ts';
import type { Recovery } from './recovery.ts';
import type { Round } from './round.ts';
import type { Rounds } from './rounds.ts';
import type { Value } from './value.ts';

/** Two colliding commands share two instances, and a third one if an acceptor skips the first. */
export const rivalsReach = 2;
const reach = [-rivalsReach, -1, 1, rivalsReach] as const;

/**
 * Helps colliding commands to get one instance each. While nodes are down, any of them may have voted for any value, so a few votes
 * force a recovery to pick it. One command could win both instances, and the other would have to start again. This only affects speed.
 * protocol.md 4.4.
 */
export class Rivals {
  readonly #rounds: Rounds;
  readonly #learner: Learner;
  readonly #proposals: OpenProposals;

  constructor(rounds: Rounds, learner: Learner, proposals: OpenProposals) {
    this.#rounds = rounds;
    this.#learner = learner;
    this.#proposals = proposals;
  }

  /** Whether `pick` is forced only because some of the awaited nodes have not reported yet, and no fast quorum has. */
  mayBecomeFree({ reports, reporters, awaited, from }: Recovery, pick: Pick): boolean {
    if (pick.kind !== 'forced' || awaited === null || this.#rounds.isQuorumOf(from, reporters)) return false;
    const voters = votersByValue(reports, from).get(pick.value);
    if (voters === undefined || (awaited & ~reporters) === 0) return false;
    const down = fullNodeSet(this.#rounds.nodes) & ~awaited & ~reporters;
    return !this.#rounds.isQuorumOf(from, voters | down);
  }

  /** Whether no value with votes in `instance` can win it, because acceptors vote for a command in one instance only. */
  isStranded(instance: number, round: Round, awaited: NodeSet): boolean {
    const tallies = this.#learner.talliesOf(instance);
    const hasMoved = (value: Value): boolean =>
      this.#isChosenNear(value, instance) ||
      !this.#rounds.isQuorumOf(round, this.#possibleVoters(value, instance, awaited));
    return (
      tallies.length > 0 && this.#rounds.isQuorumOf(round, awaited) && tallies.every(({ value }) => hasMoved(value))
    );
  }

  /** The nodes that have voted in `instance` or in an undecided instance near it. */
  votersAround(instance: number): NodeSet {
    return this.#votersIn(instance - rivalsReach, instance + rivalsReach);
  }

  /**
   * The nodes whose vote in `instance` is still to be expected: they have not moved past it, and have yet to vote for a command that
   * has votes in it or just below it.
   */
  dueIn(instance: number): NodeSet {
    const behind = fullNodeSet(this.#rounds.nodes) & ~this.#votersIn(instance, instance + rivalsReach);
    let due: NodeSet = 0;
    for (const { value } of [...this.#learner.talliesOf(instance - 1), ...this.#learner.talliesOf(instance)])
      if (!this.#isChosenNear(value, instance)) due |= this.#possibleVoters(value, instance, behind);
    return due & behind;
  }

  /** The `candidates` of a free pick, beginning with the one that is least likely to win a neighbouring instance. */
  neediestFirst(candidates: readonly Value[], instance: number, awaited: NodeSet): readonly Value[] {
    const isOpen = (other: number): boolean => !this.#learner.isChosen(other) && !this.#proposals.isIn(other);
    const neighbour = isOpen(instance - 1) ? instance - 1 : instance + 1;
    const prospects = (value: Value): number =>
      this.#proposals.holds(value) || this.#learner.chosenIn(instance - 1) === value
        ? this.#rounds.nodes + 1
        : nodeSetSize(this.#possibleVoters(value, neighbour, awaited));
    return candidates.toSorted((one, other) => prospects(one) - prospects(other));
  }

  #votersIn(first: number, last: number): NodeSet {
    let voters: NodeSet = 0;
    for (let instance = first; instance <= last; instance += 1)
      for (const tally of this.#learner.talliesOf(instance)) voters |= tally.voters;
    return voters;
  }

  /** An acceptor that skips both instances of a collision votes up to twice the reach above the decision. */
  #isChosenNear(value: Value, instance: number): boolean {
    if (this.#learner.isWaiting(value)) return true;
    for (let near = instance - 2 * rivalsReach; near <= instance + rivalsReach; near += 1)
      if (this.#learner.chosenIn(near) === value) return true;
    return false;
  }

  /** The nodes that have voted for `value` in `instance`, and the awaited ones that still may. */
  #possibleVoters(value: Value, instance: number, awaited: NodeSet): NodeSet {
    let possible = awaited;
    for (const offset of reach) {
      for (const tally of this.#learner.talliesOf(instance + offset))
        if (tally.value === value) possible &= ~tally.voters;
    }
    for (const tally of this.#learner.talliesOf(instance))
      possible = tally.value === value ? possible | tally.voters : possible & ~tally.voters;
    return possible;
  }
}
