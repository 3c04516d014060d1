import { readClaims } from '#checker';
import { UsageError } from '#foundation';
import type { NamedVerdict } from '#ports';
import { nodeNames, type QuorumSystem, quorumFamily } from '#quorums';
import { claimVerdicts } from './claim-verdicts.ts';

/** Checks a file of events, as docs/claims.md describes it, against a quorum system. @throws UsageError, HistoryError */
export async function checkClaims(file: string, system: QuorumSystem): Promise<readonly NamedVerdict[]> {
  const { nodes: named, journals, traces } = await readClaims(file);
  const nodes = nodesOf(system, named);
  const silent = nodes.filter((node) => !named.includes(node));
  return claimVerdicts({
    nodes,
    family: quorumFamily(system),
    journals: [...journals, ...silent.map((node) => ({ node, state: 'missing' as const, records: [] }))],
    traces: [...traces, ...silent.map((node) => ({ node, state: 'missing' as const, events: [] }))],
  });
}

/** All nodes of the system. If the system has only sizes, any names are allowed. */
function nodesOf(system: QuorumSystem, named: readonly string[]): readonly string[] {
  const known = nodeNames(system);
  if (named.every((node) => known.includes(node))) return known;
  if (system.kind !== 'cardinality') {
    throw new UsageError(
      `the file has events from ${named.join(', ')}, but the quorums are defined for ${known.join(', ')}.`,
    );
  }
  if (named.length > system.nodes) {
    throw new UsageError(
      `the file has events from ${named.length} nodes, but the quorums are defined for ${system.nodes}.`,
    );
  }
  const others = Array.from({ length: system.nodes - named.length }, (_, index) => `silent node ${index + 1}`);
  return [...named, ...others];
}
