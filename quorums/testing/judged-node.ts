import { type JudgedSetting, sum } from './judged-setting.ts';

export const values = ['x', 'y'] as const;
export type Value = (typeof values)[number];

/** The last vote of an acceptor. */
export type Vote = Readonly<{ round: number; isFast: boolean; value: Value }>;

/** What a leader asks the acceptors to vote for. With `any`, it opens a fast round. */
export type Proposal = Value | 'any';

/** A node with one setting, as a leader and as a learner. It knows the acceptors by their places in the cluster. */
export class JudgedNode {
  readonly #setting: JudgedSetting;
  readonly #nodes: readonly string[];
  readonly #picks: 'threshold' | 'most-votes';
  /** Each set of answers that ends phase 1, however large it is. The smallest come first. */
  readonly #hearings: readonly (readonly number[])[];
  readonly #known = new Map<number, ReadonlyMap<Proposal, readonly number[]>>();

  constructor(setting: JudgedSetting, nodes: readonly string[], picks: 'threshold' | 'most-votes') {
    this.#setting = setting;
    this.#nodes = nodes;
    this.#picks = picks;
    this.#hearings = allWays(nodes.length, [false, true])
      .map((answers) => placesOf(answers, true))
      .filter((heard) => this.leadsWith(heard))
      .toSorted((one, other) => one.length - other.length);
  }

  /** Whether these answers end its phase 1. It asks only its members. */
  leadsWith(heard: readonly number[]): boolean {
    const members = this.#membersAt(heard);
    return members.length === heard.length && this.#setting.phase1(members);
  }

  /** Whether it declares a value chosen that these acceptors have voted for in one round. */
  declares(voters: readonly number[], isFast: boolean): boolean {
    return (isFast ? this.#setting.fast : this.#setting.classic)?.(this.#membersAt(voters)) ?? false;
  }

  /** All that it may propose as a leader, each with answers that lead to it. `key` stands for `votes`. */
  allProposals(votes: readonly (Vote | null)[], key: number): ReadonlyMap<Proposal, readonly number[]> {
    const known = this.#known.get(key);
    if (known !== undefined) return known;
    const found = new Map<Proposal, readonly number[]>();
    for (const heard of this.#hearings) {
      for (const proposal of this.proposals(heard, votes)) if (!found.has(proposal)) found.set(proposal, heard);
    }
    this.#known.set(key, found);
    return found;
  }

  /** What it may propose after the acceptors at `heard` have reported their last votes. */
  proposals(heard: readonly number[], votes: readonly (Vote | null)[]): readonly Proposal[] {
    const { weightOf, members, fast, sums } = this.#setting;
    const free: readonly Proposal[] = fast === null ? values : [...values, 'any'];
    const highest = heard.reduce((round, place) => Math.max(round, votes[place]?.round ?? 0), 0);
    if (highest === 0) return free;
    const latest = heard.filter((place) => votes[place]?.round === highest);
    const reported = values.filter((value) => latest.some((place) => votes[place]?.value === value));
    if (!latest.some((place) => votes[place]?.isFast === true)) return reported;
    const votersOf = (value: Value): readonly string[] =>
      this.#membersAt(latest.filter((place) => votes[place]?.value === value));
    const weight = (value: Value): number => sum(votersOf(value), weightOf);
    if (this.#picks === 'most-votes')
      return reported.filter((value) => reported.every((other) => other === value || weight(value) >= weight(other)));
    if (fast === null) return reported;
    const answering = this.#membersAt(heard);
    const orFree = (picked: readonly Value[]): readonly Proposal[] => (picked.length > 0 ? picked : free);
    if (sums === null) {
      // Without sums, a value reaches the threshold if the silent nodes could have given it a fast quorum.
      const silent = members.filter((node) => !answering.includes(node));
      return orFree(reported.filter((value) => fast([...votersOf(value), ...silent])));
    }
    // L is the weight of the answers. A leader with sizes may also keep to the L of its setting.
    return [sum(answering, weightOf), ...(sums.areSizes ? [sums.phase1] : [])].flatMap((phase1) =>
      orFree(reported.filter((value) => weight(value) >= phase1 + sums.fast - sums.total)),
    );
  }

  #membersAt(places: readonly number[]): readonly string[] {
    return places.map((place) => this.#nodes[place] ?? '').filter((node) => this.#setting.members.includes(node));
  }
}

/** All the ways to give each of `count` nodes one of the choices. */
export function allWays<Choice>(count: number, choices: readonly Choice[]): Choice[][] {
  return count === 0 ? [[]] : allWays(count - 1, choices).flatMap((way) => choices.map((choice) => [...way, choice]));
}

/** The places of the nodes that have made one choice. */
export function placesOf<Choice>(choices: readonly Choice[], wanted: Choice): readonly number[] {
  return [...choices.keys()].filter((place) => choices[place] === wanted);
}
