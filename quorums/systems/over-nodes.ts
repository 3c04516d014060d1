import { QuorumSettingError } from '../cardinality.ts';
import { nodeSetNodesMax } from '../node-set.ts';
import { asListed } from '../safety/as-listed.ts';
import { nodeNames } from './nodes.ts';
import type { QuorumSystem } from './system.ts';
import { systemText } from './system-text.ts';

/**
 * The same quorums in a cluster of `nodes`, which include those of the system in any order. The other nodes do not count.
 * @throws QuorumSettingError if there are too many nodes, or if a grid or zones have too many quorums to list them
 */
export function overNodes(system: QuorumSystem, nodes: readonly string[]): QuorumSystem {
  const laid = overNodesOrNull(system, nodes);
  if (laid !== null) return laid;
  throw new QuorumSettingError(
    `the quorums ${systemText(system)} are too large to examine among ${nodes.length} nodes`,
  );
}

/** The same, with null in place of the error. */
export function overNodesOrNull(system: QuorumSystem, nodes: readonly string[]): QuorumSystem | null {
  const own = nodeNames(system);
  if (own.join() === nodes.join()) return system;
  if (nodes.length > nodeSetNodesMax) return null;
  const spread = (weights: readonly number[]): readonly number[] =>
    nodes.map((node) => weights[own.indexOf(node)] ?? 0);
  switch (system.kind) {
    case 'cardinality':
      return { ...system, kind: 'weighted', nodes, weights: spread(own.map(() => 1)) };
    case 'weighted':
      return { ...system, nodes, weights: spread(system.weights) };
    case 'groups': {
      const observers = nodes.filter((node) => system.observers.includes(node) || !own.includes(node));
      return { ...system, nodes, weights: spread(system.weights), observers };
    }
    case 'explicit':
      return { ...system, nodes };
    case 'grid':
    case 'zones': {
      const listed = asListed(system);
      return listed && { ...listed, nodes };
    }
  }
}

/** The nodes of `one`, and then those that only `other` has. */
export function nodesOfBoth(one: QuorumSystem, other: QuorumSystem): readonly string[] {
  return [...new Set([...nodeNames(one), ...nodeNames(other)])];
}
