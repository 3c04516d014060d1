import { InvariantViolation, invariant } from '#foundation';
import type { NodeSet, QuorumFamily } from '#quorums';
import {
  nextNumber,
  noRound,
  type Round,
  type RoundKind,
  roundKind,
  roundOf,
  roundStep,
  settingOf,
  withStep,
} from './round.ts';

/**
 * A node's knowledge of rounds: their quorums, and the rounds in which votes may differ.
 *
 * The quorums of a running cluster can change. Quorum settings are numbered from 0, and the setting is the leading part of
 * a round's number. So every round of an older setting is below every round of a newer one. A candidate that is unaware of
 * a change does no harm, because a phase-1 quorum need not intersect the phase-2 quorums of higher rounds.
 * protocol.md 4.12.
 */
export class Rounds {
  readonly #rules: RoundRules;
  readonly #adapt: (family: QuorumFamily) => QuorumFamily;
  /** Indexed by setting number. */
  readonly #families: QuorumFamily[] = [];
  #settled = 0;

  /** `first`: the quorums of setting 0. `adapt` returns the quorums that this node uses, given the configured ones. */
  constructor(
    first: QuorumFamily,
    rules: RoundRules = roundRules,
    adapt: (family: QuorumFamily) => QuorumFamily = (family) => family,
  ) {
    this.#rules = rules;
    this.#adapt = adapt;
    this.add(first);
  }

  /** The number of nodes. */
  get nodes(): number {
    return this.#families[0]?.nodes ?? 0;
  }

  /** The latest setting that this node knows. */
  get latest(): number {
    return this.#families.length - 1;
  }

  /** The latest settled setting. All values chosen under older settings are known, so phase 1 does not need their quorums. */
  get settled(): number {
    return this.#settled;
  }

  /** Adds the next setting. */
  add(quorums: QuorumFamily): void {
    this.#families.push(this.#adapt(quorums));
  }

  settle(setting: number): void {
    this.#settled = Math.max(this.#settled, setting);
  }

  /** The number of the quorum setting of `round`. */
  settingOf(round: Round): number {
    return this.#rules.settingOf(round);
  }

  /** Whether this node knows the quorums of `round`. */
  knows(round: Round): boolean {
    return this.#rules.settingOf(round) < this.#families.length;
  }

  /** The quorums of `round`. @throws InvariantViolation unless this node knows them */
  familyOf(round: Round): QuorumFamily {
    const family = this.#families[this.#rules.settingOf(round)];
    // this runs for every vote, so the details are built only on failure
    if (family === undefined) throw new InvariantViolation('the quorums of a round are known', { round });
    return family;
  }

  /** The quorum families that phase 1 of `round` needs a quorum from, oldest first. */
  phase1Families(round: Round): readonly QuorumFamily[] {
    return this.#families.slice(
      Math.min(this.#settled, this.#rules.settingOf(round)),
      this.#rules.settingOf(round) + 1,
    );
  }

  /**
   * The lowest round whose quorums phase 1 of `round` needs. In the instances that a coordinator has to complete, nothing was or
   * will be chosen below that round. protocol.md 4.12.
   */
  firstAsked(round: Round): Round {
    const setting = Math.min(this.#settled, this.#rules.settingOf(round));
    if (setting === 0) return noRound;
    const lowest = roundOf(nextNumber([], setting), 0, 0);
    // a mutant numbers its rounds differently, so a setting has no lowest round
    return this.#rules.settingOf(lowest) === setting ? lowest : noRound;
  }

  /** Whether acceptors may vote for different values in `round`, because no coordinator picks the value. */
  isShared(round: Round): boolean {
    return this.#rules.isShared(round);
  }

  /** Whether acceptors recover collisions of the fast step of `round` themselves, in step 2. protocol.md 4.4. */
  areRecoveredByAcceptors(round: Round): boolean {
    return this.isShared(withStep(round, 2));
  }

  /** `fast` if fast quorums choose a value in `round`. */
  kindOf(round: Round): RoundKind {
    return this.isShared(round) ? 'fast' : 'classic';
  }

  /** Whether `members` contain a phase-2 quorum of `round`. */
  isQuorumOf(round: Round, members: NodeSet): boolean {
    const family = this.familyOf(round);
    return this.isShared(round) ? family.isFast(members) : family.isClassic(members);
  }

  /** Whether `members` contain a phase-2 quorum of a round above `above` and below `below`. */
  holdsQuorumBetween(above: Round, below: Round, members: NodeSet): boolean {
    invariant(above < below, 'the rounds are in order', { above, below });
    if (below - above <= 4) {
      for (let round = (above + 1) as Round; round < below; round = (round + 1) as Round)
        if (this.#isUsed(round) && this.isQuorumOf(round, members)) return true;
      return false;
    }
    // there may be rounds of both kinds in between
    return this.#families
      .slice(this.#rules.settingOf(above), this.#rules.settingOf(below) + 1)
      .some((family) => family.isClassic(members) || family.isFast(members));
  }

  /** Step 3 exists only if step 2 is shared by the acceptors. */
  #isUsed(round: Round): boolean {
    return roundStep(round) < 3 || this.areRecoveredByAcceptors(round);
  }
}

/** The rules for interpreting a round number. */
export type RoundRules = Readonly<{
  /** The number of the quorum setting of `round`. protocol.md 4.12. */
  settingOf(round: Round): number;
  /** May acceptors vote for different values in `round`? Then only a fast quorum chooses a value in it. */
  isShared(round: Round): boolean;
}>;

export const roundRules: RoundRules = { settingOf, isShared: (round) => roundKind(round) === 'fast' };
