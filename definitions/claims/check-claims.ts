import { UsageError } from '#foundation';
import type { NamedVerdict } from '#interfaces';
import { nodeNames, type QuorumSystem } from '#quorums';
import { claimedRun, type NodeClaims } from './claimed-run.ts';
import { loggedVerdicts } from './logged-verdicts.ts';
import { type ReadClaims, readClaims } from './read-claims.ts';

/** Checks files of claims, as docs/claims.md describes them, against a quorum system. @throws UsageError, HistoryError */
export async function checkClaims(files: readonly string[], system: QuorumSystem): Promise<readonly NamedVerdict[]> {
  const read = await readClaims(files);
  const nodes = nodesOf(system, read).map(
    (name): NodeClaims => read.nodes.find(({ node }) => node === name) ?? { node: name, claims: [], mayLack: 'any' },
  );
  return loggedVerdicts(claimedRun(nodes, [system]), nodes);
}

/** All nodes of the system. If the system has only sizes, any names are allowed. */
function nodesOf(system: QuorumSystem, { nodes, areNamed }: ReadClaims): readonly string[] {
  const known = nodeNames(system);
  const named = nodes.map(({ node }) => node);
  const voters = new Set(
    nodes.flatMap(({ claims }) => claims.flatMap((claim) => ('voters' in claim ? claim.voters : []))),
  );
  const silent = [...voters].filter((voter) => !named.includes(voter));
  if (!areNamed && silent.some((voter) => !known.includes(voter) || !named.every((node) => known.includes(node)))) {
    throw new UsageError(
      `the voter "${silent[0]}" is none of ${named.join(', ')}; add "node" to the claims, or name each file after its node.`,
    );
  }
  if (named.every((node) => known.includes(node))) return known;
  if (system.kind !== 'cardinality') {
    throw new UsageError(
      `there are events from ${named.join(', ')}, but the quorums are defined for ${known.join(', ')}.`,
    );
  }
  if (named.length > system.nodes) {
    throw new UsageError(
      `there are events from ${named.length} nodes, but the quorums are defined for ${system.nodes}.`,
    );
  }
  const others = Array.from(
    { length: system.nodes - named.length },
    (_, index) => silent[index] ?? `silent node ${index + 1}`,
  );
  return [...named, ...others];
}
