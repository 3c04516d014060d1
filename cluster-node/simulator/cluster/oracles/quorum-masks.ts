import type { ListedQuorum, ListedQuorums } from './listed-quorums.ts';

type Kind = keyof ListedQuorums;

/** With more nodes there are too many sets to precompute an answer for each. */
const answeredNodesMax = 12;

/**
 * Tests whether a set of nodes contains one of the listed quorums. Sets are bit masks; bit i is node i. Each answer takes
 * one pass over the list and is cached.
 */
export class QuorumMasks {
  readonly #lists: Readonly<Record<Kind, readonly number[]>>;
  readonly #answers: Readonly<Record<Kind, Int8Array>>;

  constructor(quorums: ListedQuorums) {
    const nodes = 1 + Math.max(...[quorums.phase1, quorums.classic, quorums.fast].flat(2));
    const size = nodes <= answeredNodesMax ? 2 ** nodes : 0;
    this.#lists = {
      phase1: quorums.phase1.map(maskOf),
      classic: quorums.classic.map(maskOf),
      fast: quorums.fast.map(maskOf),
    };
    this.#answers = { phase1: new Int8Array(size), classic: new Int8Array(size), fast: new Int8Array(size) };
  }

  /** True when all members of some quorum are in `members`. */
  isHeldBy(kind: Kind, members: number): boolean {
    const answers = this.#answers[kind];
    const known = answers[members];
    if (known === 1 || known === -1) return known === 1;
    const isHeld = this.#lists[kind].some((quorum) => (quorum & members) === quorum);
    if (known !== undefined) answers[members] = isHeld ? 1 : -1;
    return isHeld;
  }
}

/** The members of `quorum` as a bit mask. */
export function maskOf(quorum: ListedQuorum): number {
  return quorum.reduce((mask, node) => mask | (1 << node), 0);
}
