import { invariant } from '#foundation';
import type { ClaimedRun, Phase2Family, RoundKind, VoteClaim } from './claim-events.ts';

/** The votes of all journals for one value in one round of one instance; `voters` has one bit per node. */
export type Ballot = Readonly<{ round: number; roundKind: RoundKind; value: string; voters: number }>;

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

/** A ballot, and the next one of its instance. A chain takes half the memory of an array, and most instances have one ballot. */
type Link = Omit<Ballot, 'voters'> & { voters: number; next: Link | undefined };

/** Every vote of every journal, by instance. */
export class VoteIndex {
  readonly nodes: NodeBits;
  /** The nodes whose votes are not all known, because their journal is missing or damaged. */
  readonly unread: number;
  readonly #familyOf: (round: number) => Phase2Family;
  /** The quorums of all rounds with votes. */
  readonly #families: ReadonlySet<Phase2Family>;
  readonly #ballots = new Map<number, Link>();

  /** `instances`: the votes of other instances are left out (default: none is). */
  constructor({ nodes, family, familyOf = () => family, journals }: ClaimedRun, instances?: ReadonlySet<number>) {
    this.nodes = new NodeBits(nodes);
    this.#familyOf = familyOf;
    const complete = journals.filter(({ state }) => state === 'complete').map(({ node }) => node);
    this.unread = this.nodes.setOf(nodes) & ~this.nodes.setOf(complete);
    const rounds = new Set<number>();
    for (const { node, records, implied = [] } of journals) {
      const voter = this.nodes.setOf([node]);
      for (const claims of [records, implied]) {
        for (const claim of claims) {
          if (claim.kind !== 'vote') continue;
          rounds.add(claim.round);
          if (instances?.has(claim.instance) !== false) this.#ballot(claim).voters |= voter;
        }
      }
    }
    this.#families = new Set([family, ...[...rounds].map(familyOf)]);
  }

  get instances(): Iterable<number> {
    return this.#ballots.keys();
  }

  get instanceCount(): number {
    return this.#ballots.size;
  }

  ballots(instance: number): readonly Ballot[] {
    const ballots: Ballot[] = [];
    for (let link = this.#ballots.get(instance); link !== undefined; link = link.next) ballots.push(link);
    return ballots;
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

  #ballot({ instance, round, roundKind, value }: VoteClaim): Link {
    let last: Link | undefined;
    for (let link = this.#ballots.get(instance); link !== undefined; link = link.next) {
      if (link.round === round && link.value === value) return link;
      last = link;
    }
    const link: Link = { round, roundKind, value, voters: 0, next: undefined };
    if (last === undefined) this.#ballots.set(instance, link);
    else last.next = link;
    return link;
  }
}
