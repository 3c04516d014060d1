import { invariant } from '#foundation';
import type { ClaimedRun, Phase2Family, RoundKind } from './claim-events.ts';

/** The votes of all journals for one value in one round of one instance; `voters` has one bit per node. */
export type Ballot = { readonly round: number; readonly roundKind: RoundKind; readonly value: string; voters: number };

/** Maps the nodes of a run to the bits of a set. */
export class NodeBits {
  readonly #nodes: readonly string[];
  readonly #bits: ReadonlyMap<string, number>;

  /** @throws InvariantViolation when there are more than 31 nodes */
  constructor(nodes: readonly string[]) {
    invariant(nodes.length <= 31, 'a set of nodes fits into the bits of one word', { nodes });
    this.#nodes = nodes;
    this.#bits = new Map(nodes.map((node, place) => [node, 1 << place]));
  }

  /** Ignores nodes that are not part of the run. */
  setOf(nodes: readonly string[]): number {
    return nodes.reduce((set, node) => set | (this.#bits.get(node) ?? 0), 0);
  }

  namesOf(set: number): readonly string[] {
    return this.#nodes.filter((node) => (this.setOf([node]) & set) !== 0);
  }

  has(node: string): boolean {
    return this.#bits.has(node);
  }
}

/** Every vote of every journal, by instance. */
export class VoteIndex {
  readonly nodes: NodeBits;
  /** The nodes whose votes are not all known, because their journal is missing or damaged. */
  readonly unread: number;
  readonly #familyOf: (round: number) => Phase2Family;
  /** The quorums of all rounds with votes. */
  readonly #families: ReadonlySet<Phase2Family>;
  readonly #ballots = new Map<number, Ballot[]>();

  constructor({ nodes, family, familyOf = () => family, journals }: ClaimedRun) {
    this.nodes = new NodeBits(nodes);
    this.#familyOf = familyOf;
    const complete = journals.filter(({ state }) => state === 'complete').map(({ node }) => node);
    this.unread = this.nodes.setOf(nodes) & ~this.nodes.setOf(complete);
    for (const { node, records, implied = [] } of journals) {
      const voter = this.nodes.setOf([node]);
      for (const record of [records, implied].flat()) {
        if (record.kind === 'vote') this.#ballot(record).voters |= voter;
      }
    }
    const rounds = new Set([...this.#ballots.values()].flatMap((ballots) => ballots.map(({ round }) => round)));
    this.#families = new Set([family, ...[...rounds].map(familyOf)]);
  }

  get instances(): Iterable<number> {
    return this.#ballots.keys();
  }

  get instanceCount(): number {
    return this.#ballots.size;
  }

  ballots(instance: number): readonly Ballot[] {
    return this.#ballots.get(instance) ?? [];
  }

  ballot(instance: number, round: number, value: string): Ballot | null {
    return this.ballots(instance).find((ballot) => ballot.round === round && ballot.value === value) ?? null;
  }

  /** Whether `voters` contain a phase-2 quorum of the round. */
  isQuorum({ round, roundKind }: Pick<Ballot, 'round' | 'roundKind'>, voters: number): boolean {
    const family = this.#familyOf(round);
    return roundKind === 'fast' ? family.isFast(voters) : family.isClassic(voters);
  }

  /** `no`: no round can have chosen `value`; `unread`: a round chose it if the unread journals, or the nodes `lost`, have the missing votes. */
  isChosen(instance: number, value: string, lost = 0): 'yes' | 'no' | 'unread' {
    const ballots = this.ballots(instance).filter((ballot) => ballot.value === value);
    if (ballots.some((ballot) => this.isQuorum(ballot, ballot.voters))) return 'yes';
    const unknown = this.unread | lost;
    const isPossible =
      ballots.some((ballot) => this.isQuorum(ballot, ballot.voters | unknown)) || this.#canChoose(unknown);
    return isPossible ? 'unread' : 'no';
  }

  /** Whether the nodes with unreadable journals form a quorum by themselves, and so may have chosen anything. */
  get canUnreadChoose(): boolean {
    return this.#canChoose(this.unread);
  }

  #canChoose(set: number): boolean {
    return set !== 0 && [...this.#families].some((family) => family.isClassic(set) || family.isFast(set));
  }

  #ballot(vote: Readonly<{ instance: number; round: number; roundKind: RoundKind; value: string }>): Ballot {
    let ballots = this.#ballots.get(vote.instance);
    if (ballots === undefined) this.#ballots.set(vote.instance, (ballots = []));
    const known = ballots.find(({ round, value }) => round === vote.round && value === vote.value);
    if (known !== undefined) return known;
    const ballot: Ballot = { round: vote.round, roundKind: vote.roundKind, value: vote.value, voters: 0 };
    ballots.push(ballot);
    return ballot;
  }
}
