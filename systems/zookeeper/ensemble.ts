import type { Settings } from '#definitions';
import { UsageError } from '#foundation';
import type { ClusterNode } from '#interfaces';
import { parseQuorumSystem, systemText } from '#quorums';

/** The id of a server, and the lines of its file that name all servers and their votes. */
export type Ensemble = Readonly<{ id: number; lines: readonly string[] }>;

/** The ensemble as one server sees it. `addressOf` gives `host:port:port`. @throws UsageError if ZooKeeper cannot have the quorums */
export function ensemble(
  { index, all }: Pick<ClusterNode, 'index' | 'all'>,
  { quorums }: Settings,
  addressOf: (node: string) => string,
): Ensemble {
  const servers = all.map((node, place) => `server.${place + 1}=${addressOf(node)}`);
  return { id: index + 1, lines: [...servers, ...(quorums === undefined ? [] : weightLines(quorums))] };
}

function weightLines(json: string): readonly string[] {
  const system = parseQuorumSystem(JSON.parse(json));
  if (system.kind === 'cardinality' || system.kind === 'weighted') {
    const total = system.kind === 'weighted' ? system.weights.reduce((sum, weight) => sum + weight) : system.nodes;
    if (system.fast === null && [system.phase1, system.classic].every((size) => size === Math.floor(total / 2) + 1)) {
      if (system.kind === 'cardinality') return [];
      return [
        `group.1=${system.weights.map((_, place) => place + 1).join(':')}`,
        ...system.weights.map((weight, place) => `weight.${place + 1}=${weight}`),
      ];
    }
  }
  throw new UsageError(`zookeeper cannot have the quorums ${systemText(system)}; use more than half of the weight.`);
}
