import { fullNodeSet, type NodeSet, nodeSetSize, type QuorumFamily } from '#quorums';

/** Nodes do not examine larger sets, because that takes too long. They wait for a phase-1 quorum instead. */
const examinedMax = 14;

/**
 * Whether the reports of `reporters` are enough to recover every collision of a fast round: any two fast quorums have a common
 * member among them. This holds for every phase-1 quorum. protocol.md 3.2.
 */
export function settlesCollisions(reporters: NodeSet, quorums: QuorumFamily): boolean {
  if (quorums.isPhase1(reporters)) return true;
  if (nodeSetSize(reporters) > examinedMax) return false;
  const silent = fullNodeSet(quorums.nodes) & ~reporters;
  // every subset of `reporters`, from the whole set down to the empty one
  for (let part = reporters; ; part = (part - 1) & reporters) {
    if (quorums.isFast(part | silent) && quorums.isFast((reporters & ~part) | silent)) return false;
    if (part === 0) return true;
  }
}
