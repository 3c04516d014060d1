import { invariant } from '#foundation';
import { eitherFamily, fullNodeSet, type NodeSet, nodeSetSize, type QuorumFamily } from '#quorums';
import { without } from '../grudge.ts';
import type { QuorumPath } from './quorum-variant.ts';

/** The quorums of a running cluster, by node names. */
export class NamedQuorums {
  readonly nodes: readonly string[];
  readonly #family: QuorumFamily;

  /** `nodes`: in the order of the node indices in `family`. */
  constructor(nodes: readonly string[], family: QuorumFamily) {
    invariant(nodes.length === family.nodes, 'the quorums and the cluster have the same number of nodes', { nodes });
    this.nodes = nodes;
    this.#family = family;
  }

  /** The nodes that serve clients. */
  get frontNodes(): readonly string[] {
    return this.nodes.slice(0, this.#family.frontNodes);
  }

  /** The sets that are a quorum here or in `other`, which has the same nodes. */
  or(other: NamedQuorums): NamedQuorums {
    const { frontNodes } = this.#family;
    const family = eitherFamily(this.#family, other.#family);
    return new NamedQuorums(this.nodes, { ...family, ...(frontNodes !== undefined && { frontNodes }) });
  }

  /** Whether the node votes. */
  isAcceptor(node: string): boolean {
    return this.nodes.indexOf(node) >= (this.#family.frontNodes ?? 0);
  }

  /** Whether `members` alone keep `path` available. */
  hold(path: QuorumPath, members: readonly string[]): boolean {
    const set = members.reduce((bits, member) => bits | (1 << this.nodes.indexOf(member)), 0);
    switch (path) {
      case 'fast':
        return this.#family.isFast(set);
      case 'classic':
        return this.#family.isClassic(set);
      case 'leader-change':
        return this.#family.isPhase1(set);
      case 'collision-recovery':
        return this.#hasFast && this.#family.isClassic(set) && settlesCollisions(set, this.#family);
    }
  }

  get #hasFast(): boolean {
    return this.#family.isFast(fullNodeSet(this.#family.nodes));
  }

  /** Whether such a quorum exists. */
  has(path: QuorumPath): boolean {
    return this.hold(path, this.nodes);
  }

  /**
   * A minimal quorum for `path` in which every node is needed, including `member`. Nodes in `spared` are left out
   * first, in that order, where possible. null: no minimal quorum contains `member`.
   */
  smallestWith(path: QuorumPath, member: string, spared: readonly string[]): readonly string[] | null {
    if (!this.has(path)) return null;
    const others = without(spared, [member]);
    /** Removes nodes of `others`, from the one at `place` on, until the rest needs `member`. */
    const search = (members: readonly string[], place: number): readonly string[] | null => {
      if (!this.hold(path, without(members, [member]))) return this.smallest(path, members, others);
      // The nodes that can no longer be removed form a quorum without `member`.
      if (this.hold(path, without(others.slice(0, place), without(others, members)))) return null;
      const next = others[place];
      if (next === undefined) return null;
      const fewer = without(members, [next]);
      return (this.hold(path, fewer) ? search(fewer, place + 1) : null) ?? search(members, place + 1);
    };
    return search(this.nodes, 0);
  }

  /**
   * Removes the nodes of `spared` from `from`, one after the other, except those that `path`, or each of several paths, needs.
   * Nodes outside of `spared` stay.
   * @throws InvariantViolation if `from` does not keep every path available
   */
  smallest(
    path: QuorumPath | readonly QuorumPath[],
    from: readonly string[],
    spared: readonly string[],
  ): readonly string[] {
    const areOpen = (members: readonly string[]): boolean => [path].flat().every((one) => this.hold(one, members));
    invariant(areOpen(from), 'the nodes contain a quorum', { path, from });
    return spared.reduce((members, node) => {
      const others = without(members, [node]);
      return areOpen(others) ? others : members;
    }, from);
  }
}

/** Nodes do not examine larger sets, because that takes too long. They wait for a phase-1 quorum instead. */
const examinedMax = 14;

/**
 * Whether the reports of `reporters` are enough to recover every collision of a fast round: any two fast quorums have a common
 * member among them. This holds for every phase-1 quorum. protocol.md 3.2.
 */
function settlesCollisions(reporters: NodeSet, quorums: QuorumFamily): boolean {
  if (quorums.isPhase1(reporters)) return true;
  if (nodeSetSize(reporters) > examinedMax) return false;
  const silent = fullNodeSet(quorums.nodes) & ~reporters;
  // every subset of `reporters`, from the whole set down to the empty one
  for (let part = reporters; ; part = (part - 1) & reporters) {
    if (quorums.isFast(part | silent) && quorums.isFast((reporters & ~part) | silent)) return false;
    if (part === 0) return true;
  }
}
