import type { NodeSet } from '#quorums';
import { byFirst } from './by-first.ts';
import { InstanceMap } from './instance-map.ts';
import type { Ballot } from './learner-rules.ts';
import type { ChosenEntry, VoteEntry } from './messages.ts';
import type { Round } from './round.ts';
import type { Rounds } from './rounds.ts';
import type { Rules } from './rules.ts';
import type { Value, Vote } from './value.ts';

/** The votes of one instance that a learner counts together: those of one round for one value. */
export type Tally = { readonly round: Round; readonly value: Value; voters: NodeSet };

/** A value that got the votes of a phase-2 quorum in one round. */
export type Decision = Readonly<{ instance: number; round: Round; value: Value; voters: NodeSet }>;

/** The result of `learn`: the value is new, was known, or contradicts the known one. */
export type Learned = 'new' | 'known' | 'contradiction';

/** A learner as plain data. `tallies` are grouped by instance, then by vote key. */
export type LearnerDescription = Readonly<{
  chosen: readonly ChosenEntry[];
  tallies: readonly (readonly [number, readonly (readonly [string, Tally])[]])[];
  waiting: readonly (readonly [Value, number])[];
  applied: number;
  highestSeen: number;
}>;

const noValues: readonly Value[] = [];
const noTallies: readonly Tally[] = [];

/**
 * Learns which values are chosen, by counting votes by round, value and distinct acceptor, and from other nodes.
 * Returns the values for execution strictly in the order of instances. protocol.md 2.1 *learn* and 4.5.
 */
export class Learner {
  readonly #rules: Rules;
  readonly #rounds: Rounds;
  readonly #chosen = new InstanceMap<Value>();
  /** One instance has few tallies. */
  readonly #tallies = new InstanceMap<Tally[]>();
  /** The instance of each value that is chosen and not applied yet. */
  readonly #waiting = new Map<Value, number>();
  #chosenThrough = 0;
  #highestChosen = 0;
  #applied = 0;
  #highestSeen = 0;
  #forgottenThrough = 0;

  constructor(rules: Rules, rounds: Rounds) {
    this.#rules = rules;
    this.#rounds = rounds;
  }

  /** The value of every instance up to this one is known. */
  get chosenThrough(): number {
    return this.#chosenThrough;
  }

  /** The highest instance whose value is known; lower ones may be missing. */
  get highestChosen(): number {
    return this.#highestChosen;
  }

  get applied(): number {
    return this.#applied;
  }

  /** The highest instance that is known to be in use. */
  get highestSeen(): number {
    return this.#highestSeen;
  }

  /** The values up to this instance are no longer in memory. */
  get forgottenThrough(): number {
    return this.#forgottenThrough;
  }

  /** Lets a new learner continue after the instances of a snapshot. */
  beginAfter(instance: number): void {
    this.#chosenThrough = instance;
    this.#highestChosen = instance;
    this.#applied = instance;
    this.#highestSeen = instance;
    this.#forgottenThrough = instance;
  }

  /** The complete state, for comparison: learners with equal descriptions behave identically from then on. */
  describe(): LearnerDescription {
    return {
      chosen: this.#chosen.entries(),
      tallies: this.#tallies.entries().map(([instance, tallies]) => [instance, this.#byKey(tallies)]),
      waiting: [...this.#waiting].sort(byFirst),
      applied: this.#applied,
      highestSeen: this.#highestSeen,
    };
  }

  see(instance: number): void {
    if (instance > this.#highestSeen) this.#highestSeen = instance;
  }

  isChosen(instance: number): boolean {
    return instance <= this.#chosenThrough || this.#chosen.has(instance);
  }

  isWaiting(value: Value): boolean {
    return this.#waiting.has(value);
  }

  chosenIn(instance: number): Value | undefined {
    return this.#chosen.get(instance);
  }

  /** The votes counted so far in `instance`, which is undecided. */
  talliesOf(instance: number): readonly Tally[] {
    return this.#tallies.get(instance) ?? noTallies;
  }

  /** Whether votes for `value` were counted in an undecided instance. */
  hasVotesFor(value: Value): boolean {
    for (let instance = this.#chosenThrough + 1; instance <= this.#highestSeen; instance += 1)
      if (this.talliesOf(instance).some((tally) => tally.value === value)) return true;
    return false;
  }

  /** The values other than `value` for which votes were counted in `instance`, which is undecided. */
  valuesBesides(value: Value, instance: number): readonly Value[] {
    const tallies = this.#tallies.get(instance);
    if (tallies === undefined) return noValues;
    let others: Value[] | null = null;
    for (const tally of tallies) if (tally.value !== value) (others ??= []).push(tally.value);
    return others ?? noValues;
  }

  /**
   * Counts the vote of `sender`; returns the decision if it completes a phase-2 quorum of its round. A vote does not count
   * while this node does not know the quorums of its round: other nodes will report the decision.
   */
  count(sender: number, { instance, round, value }: Ballot): Decision | null {
    this.see(instance);
    if (this.isChosen(instance) || !this.#rounds.knows(round)) return null;
    const tally = this.#tallyFor(instance, round, value);
    tally.voters |= 1 << this.#rules.voter(sender, tally.voters, this.#rounds.nodes);
    const { voters } = tally;
    const isChosen = this.#rules.isChosen(round, voters, this.#rounds);
    return isChosen ? { instance, round, value: tally.value, voters } : null;
  }

  /** Counts the votes in the report of `sender`; returns the decisions that they complete. */
  countReported(sender: number, votes: readonly VoteEntry[]): readonly Decision[] {
    return votes.flatMap(([instance, round, value]) => {
      const ballot = this.#rules.reportedBallot({ instance, round, value });
      const decision = ballot === null ? null : this.count(sender, ballot);
      return decision === null ? [] : [decision];
    });
  }

  /** The chosen values according to another node. `voteIn`: returns the vote of this node's acceptor. */
  believed(entries: readonly ChosenEntry[], voteIn: (instance: number) => Vote | null): readonly ChosenEntry[] {
    return entries.map(([instance, value]) => [instance, this.#rules.announcedValue(value, voteIn(instance))]);
  }

  /** Records that `value` is chosen in `instance`. The first known value stays. */
  learn(instance: number, value: Value): Learned {
    this.see(instance);
    if (instance <= this.#forgottenThrough) return 'known';
    const known = this.#chosen.get(instance);
    if (known !== undefined) return known === value ? 'known' : 'contradiction';
    this.#chosen.set(instance, value);
    this.#highestChosen = Math.max(this.#highestChosen, instance);
    this.#waiting.set(value, instance);
    this.#tallies.delete(instance);
    while (this.#chosen.has(this.#chosenThrough + 1)) this.#chosenThrough += 1;
    return 'new';
  }

  /** Drops the executed values up to `instance`, which no node will ask for. protocol.md 4.8. */
  forgetThrough(instance: number): void {
    const last = Math.min(instance, this.#applied);
    if (last <= this.#forgottenThrough) return;
    this.#chosen.deleteThrough(last);
    this.#forgottenThrough = last;
  }

  /** Returns the next value to execute, or null while it is unknown. */
  takeNext(): Readonly<{ instance: number; value: Value }> | null {
    const instance = this.#rules.nextToApply(this.#applied, this.#chosen);
    const value = this.#chosen.get(instance);
    if (value === undefined) return null;
    this.#applied = instance;
    if (this.#waiting.get(value) === instance) this.#waiting.delete(value);
    return { instance, value };
  }

  /** The known values from instance `from` on. Stops after `entriesMax` values, or once their total length exceeds `lengthMax`. */
  chosenFrom(from: number, entriesMax: number, lengthMax: number = Number.POSITIVE_INFINITY): readonly ChosenEntry[] {
    const entries: ChosenEntry[] = [];
    let length = 0;
    const first = Math.max(from, this.#forgottenThrough + 1);
    for (
      let instance = first;
      instance <= this.#highestSeen && entries.length < entriesMax && length <= lengthMax;
      instance += 1
    ) {
      const value = this.#chosen.get(instance);
      if (value === undefined) continue;
      entries.push([instance, value]);
      length += value.length;
    }
    return entries;
  }

  /**
   * The rules decide which votes are counted together. Most votes equal an earlier one, so exact matches are tried
   * first.
   */
  #tallyFor(instance: number, round: Round, value: Value): Tally {
    const tallies = this.#tallies.get(instance);
    if (tallies !== undefined) {
      for (const known of tallies) if (known.round === round && known.value === value) return known;
      const key = this.#rules.tallyKey(round, value);
      for (const known of tallies) if (this.#rules.tallyKey(known.round, known.value) === key) return known;
    }
    const tally: Tally = { round, value, voters: 0 };
    if (tallies === undefined) this.#tallies.set(instance, [tally]);
    else tallies.push(tally);
    return tally;
  }

  #byKey(tallies: readonly Tally[]): (readonly [string, Tally])[] {
    return tallies.map((tally) => [this.#rules.tallyKey(tally.round, tally.value), tally] as const).sort(byFirst);
  }
}
