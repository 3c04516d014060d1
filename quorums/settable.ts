import type { QuorumModel } from './model.ts';
import { fullNodeSet } from './node-set.ts';
import { usesFastRounds } from './systems/fast-rounds.ts';
import { moreThanHalf, oneGroup, simplestForm } from './systems/groups.ts';
import { nodeNames } from './systems/nodes.ts';
import { quorumFamily } from './systems/quorum-family.ts';
import type { GroupSystem, QuorumSystem } from './systems/system.ts';
import { systemText } from './systems/system-text.ts';

/** Why an operator cannot set these quorums, and what to write instead; null if they can be set. */
export function whyUnsettable(system: QuorumSystem, { settable = 'sizes' }: QuorumModel): string | null {
  if (settable === 'sizes') return null;
  const count = nodeNames(system).length;
  if (settable === 'members')
    return isPlainMajority(system)
      ? null
      : `a quorum is always a majority of the members; write their number, such as ${count}`;
  return asGroups(system) === null
    ? `a quorum always has more than half of the weight; write a majority such as ${count}, or weights or groups with that threshold`
    : null;
}

/** Whether the quorums are exactly the majorities of all nodes, however they are written. */
export function isPlainMajority(system: QuorumSystem): boolean {
  return hasQuorumsOf(system, equalNodes(system));
}

/** The weights and groups whose majorities are the quorums of `system`. Null: neither its own ones nor equal weights give them. */
export function asGroups(system: QuorumSystem): GroupSystem | null {
  if (system.kind === 'groups') return system;
  return [ownGroups(system), equalNodes(system)].find((groups) => hasQuorumsOf(system, groups)) ?? null;
}

/** The nodes with their own weights or zones, whatever their thresholds are. */
export function ownGroups(system: QuorumSystem): GroupSystem {
  if (system.kind === 'groups') return system;
  if (system.kind === 'weighted') return oneGroup(system.nodes, system.weights);
  if (system.kind !== 'zones') return equalNodes(system);
  return { ...equalNodes(system), groups: system.zones.map(({ nodes }, place) => ({ name: `${place + 1}`, nodes })) };
}

function equalNodes(system: QuorumSystem): GroupSystem {
  const nodes = nodeNames(system);
  return oneGroup(
    nodes,
    nodes.map(() => 1),
  );
}

/** Larger systems have too many sets to try, so they have to be written alike. */
const triedNodesMax = 16;

function hasQuorumsOf(system: QuorumSystem, groups: GroupSystem): boolean {
  if (usesFastRounds(system)) return false;
  if (isWrittenAs(system, groups)) return true;
  if (groups.nodes.length > triedNodesMax) return false;
  const own = quorumFamily(system);
  const other = quorumFamily(groups);
  for (let set = fullNodeSet(own.nodes); set > 0; set -= 1) {
    const isQuorum = other.isClassic(set);
    if (own.isPhase1(set) !== isQuorum || own.isClassic(set) !== isQuorum) return false;
  }
  return true;
}

function isWrittenAs(system: QuorumSystem, groups: GroupSystem): boolean {
  if (system.kind !== 'zones') return systemText(system) === systemText(simplestForm(groups));
  const needed = groups.groups.map(({ nodes }) => moreThanHalf(nodes.length));
  return [system.phase1, system.classic].every(
    ({ zones, members }) => zones === moreThanHalf(needed.length) && members.join() === needed.join(),
  );
}
