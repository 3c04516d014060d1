import { fullNodeSet, type NodeSet } from '../node-set.ts';
import { nodeNames, nodeSetOf } from '../systems/nodes.ts';
import type { QuorumSystem } from '../systems/system.ts';
import type { Zone } from '../zones.ts';
import { pathTest, phasesOf, type QuorumPath } from './quorum-paths.ts';
import { type WriteCase, type WriteNeeds, writesTest } from './writes-survive.ts';

const paths: readonly QuorumPath[] = ['fast', 'classic', 'leaderChange', 'collisionRecovery'];
const writeCases: readonly WriteCase[] = ['leaderCrashed', 'leaderAlive', 'leaderAliveRevised', 'classicRound'];

/** The paths of `system` that stop while all nodes of `zone` are down. @throws QuorumSettingError for an invalid system */
export function stoppedWithout(system: QuorumSystem, zone: Zone): readonly QuorumPath[] {
  const up = nodesOutside(system, zone);
  return paths.filter((path) => phasesOf(path, system) !== null && !pathTest(system, path)(up));
}

/** The cases in which writes stop while all nodes of `zone` are down. @throws QuorumSettingError for an invalid system */
export function writesStoppedWithout(system: QuorumSystem, zone: Zone, needs: WriteNeeds = {}): readonly WriteCase[] {
  const up = nodesOutside(system, zone);
  return writeCases.filter((writeCase) => !writesTest(system, writeCase, needs)(up));
}

function nodesOutside(system: QuorumSystem, zone: Zone): NodeSet {
  const nodes = nodeNames(system);
  return fullNodeSet(nodes.length) & ~nodeSetOf(zone.nodes, nodes);
}
