import { invariant } from '#foundation';
import {
  type CrashTolerance,
  fullNodeSet,
  type NodeSet,
  nodeNames,
  pathTest,
  type QuorumPath,
  type QuorumSystem,
  type QuorumTest,
} from '#quorums';

/** The nodes to kill, to show that a path survives the predicted number of kills and no more. */
export type KillPlan = Readonly<{
  path: QuorumPath;
  /** The leader before the kills. It is killed last or not at all, except for a change of leaders. */
  leader: string;
  /** As many nodes as the path survives, chosen so that the remaining ones are only just enough. */
  killed: readonly string[];
  /** The additional node whose death stops the path. */
  oneMore: string;
}>;

/**
 * The plan for a path, from its prediction: first all members of `blockedBy` but one are killed, then that one. The leader is a node
 * outside of `blockedBy`, or the last one killed if `blockedBy` contains all nodes. For a change of leaders it is the first one
 * killed.
 */
export function killPlan(system: QuorumSystem, path: QuorumPath, { blockedBy }: CrashTolerance): KillPlan {
  const names = nodeNames(system);
  const order = inOrderOfDeath(names.length, pathTest(system, path), blockedBy);
  const spared = names.find((_, index) => (blockedBy & (1 << index)) === 0);
  const dying = order.map((index) => names[index] ?? '');
  const [first] = dying;
  const last = dying.at(-1);
  invariant(first !== undefined && last !== undefined, 'blocking a path takes a crash', { path, blockedBy });
  return {
    path,
    leader: path === 'leaderChange' ? first : (spared ?? last),
    killed: dying.slice(0, -1),
    oneMore: last,
  };
}

/** The members of `blockedBy` in the order of their kills. The last one leaves the fewest spare nodes while it is still alive. */
function inOrderOfDeath(nodes: number, isOpen: QuorumTest, blockedBy: NodeSet): readonly number[] {
  const members = indices(nodes).filter((index) => (blockedBy & (1 << index)) !== 0);
  const all = fullNodeSet(nodes);
  const neededBeside = (last: number): number => {
    const alive = (all & ~blockedBy) | (1 << last);
    return indices(nodes).filter((index) => !isOpen(alive & ~(1 << index))).length;
  };
  const last = members.toSorted((one, other) => neededBeside(other) - neededBeside(one) || other - one)[0];
  return members.toSorted((one, other) => Number(one === last) - Number(other === last) || one - other);
}

function indices(count: number): readonly number[] {
  return Array.from({ length: count }, (_, index) => index);
}
