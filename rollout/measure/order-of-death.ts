import {
  type NodeSet,
  nodeNames,
  nodeSetOf,
  nodeSetSize,
  type QuorumSystem,
  writesSurvive,
  writesTest,
} from '#quorums';
import type { WritePath } from './measure-results.ts';

/** `alive`: the living acceptors. */
type Situation = Readonly<{ path: WritePath; repeatsPhase1: boolean; leader: string; alive: readonly string[] }>;

/** With more nodes, trying each set of victims would take too long. */
const searchedNodesMax = 16;

/** The living acceptors. The leader is the first or the last, and those whose loss then stops writes soonest come before the others. Pure. */
export function orderOfDeath(system: QuorumSystem, situation: Situation): readonly string[] {
  const { path, leader, alive } = situation;
  const victims = fewestVictims(system, situation);
  const rankOf = (node: string): number => {
    if (node === leader) return path === 'leaderCrashed' ? 0 : 3;
    return (victims & nodeSetOf([node], nodeNames(system))) === 0 ? 2 : 1;
  };
  return alive.toSorted((one, other) => rankOf(one) - rankOf(other));
}

/** With weights or groups, they depend on which node leads. */
function fewestVictims(system: QuorumSystem, { path, repeatsPhase1, leader, alive }: Situation): NodeSet {
  if (system.kind === 'cardinality' || alive.length > searchedNodesMax)
    return writesSurvive(system, { repeatsPhase1 })[path]?.blockedBy ?? 0;
  const nodes = nodeNames(system);
  const survives = writesTest(system, path, { repeatsPhase1 });
  const others = nodeSetOf(
    alive.filter((node) => node !== leader),
    nodes,
  );
  const up = path === 'leaderAlive' ? nodeSetOf(alive, nodes) : others;
  let fewest = others;
  // This visits each subset of the others.
  for (let victims = others; victims !== 0; victims = (victims - 1) & others)
    if (nodeSetSize(victims) <= nodeSetSize(fewest) && !survives(up & ~victims)) fewest = victims;
  return fewest;
}
