import { fullNodeSet, type NodeSet, nodeSetSize, type QuorumFamily } from '#quorums';

/** Checking every split of a larger set would block the node for too long. */
const reportersMax = 14;
const known = new WeakMap<QuorumFamily, Map<NodeSet, boolean>>();

/**
 * Whether the reports of `reporters` settle every collision of a fast round, regardless of their content: the reporters
 * cannot be split into two parts that each form a fast quorum with the silent nodes. False for more than 14 reporters.
 */
export function settlesCollisions(reporters: NodeSet, quorums: QuorumFamily): boolean {
  const answers = known.get(quorums) ?? new Map<NodeSet, boolean>();
  known.set(quorums, answers);
  const answer = answers.get(reporters) ?? !canBeDivided(reporters, quorums);
  answers.set(reporters, answer);
  return answer;
}

function canBeDivided(reporters: NodeSet, quorums: QuorumFamily): boolean {
  if (nodeSetSize(reporters) > reportersMax) return true;
  const silent = fullNodeSet(quorums.nodes) & ~reporters;
  // every subset of `reporters`, from the whole set down to the empty one
  for (let part = reporters; ; part = (part - 1) & reporters) {
    if (quorums.isFast(part | silent) && quorums.isFast((reporters & ~part) | silent)) return true;
    if (part === 0) return false;
  }
}
