import type { QuorumTest } from '../family.ts';
import { fullNodeSet, type NodeSet } from '../node-set.ts';
import { minimalQuorum } from './quorum-side.ts';

/**
 * All minimal quorums of `nodes` nodes: the quorums from which no member can be removed. Null if more than `limit` quorums
 * would have to be examined. Every superset of a quorum must be a quorum.
 */
export function minimalSets(nodes: number, isQuorum: QuorumTest, limit: number): readonly NodeSet[] | null {
  const minimal: NodeSet[] = [];
  let looked = 0;
  /** Includes or excludes the nodes from `node` on, as long as the remaining ones can still complete `chosen`. */
  const extend = (chosen: NodeSet, node: number): boolean => {
    if (isQuorum(chosen)) {
      looked += 1;
      if (looked > limit) return false;
      if (minimalQuorum(chosen, isQuorum) === chosen) minimal.push(chosen);
      return true;
    }
    const later = fullNodeSet(nodes) & ~fullNodeSet(node + 1);
    if (isQuorum(chosen | later) && !extend(chosen, node + 1)) return false;
    return extend(chosen | (1 << node), node + 1);
  };
  if (!isQuorum(fullNodeSet(nodes))) return minimal;
  return extend(0, 0) ? minimal.toSorted((one, other) => one - other) : null;
}
