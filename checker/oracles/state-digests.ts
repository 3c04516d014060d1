/** The hash of a node's state after `applied` instances. */
export type NodeDigest = Readonly<{ node: string; applied: number; digest: string }>;

/** Why the digests at the end of a run do not show that all nodes have the same state; empty: they do. Null: none were asked for. */
export function digestProblems(digests: readonly NodeDigest[] | null, nodeCount: number): readonly string[] {
  if (digests === null) return ['the state digests of the nodes were not compared'];
  if (digests.length < nodeCount) {
    const few = digests.length === 0 ? 'none' : `only ${digests.length}`;
    return [`${few} of ${nodeCount} nodes reported their state digest`];
  }
  if (new Set(digests.map(({ applied }) => applied)).size > 1) {
    const instances = digests.map(({ node, applied }) => `${node} ${applied}`).join(', ');
    return [
      `the state digests cannot be compared, because the nodes have not applied the same instances: ${instances}`,
    ];
  }
  if (new Set(digests.map(({ digest }) => digest)).size > 1) {
    const parts = digests.map(({ node, digest }) => `${node} ${digest.slice(0, 12)}`).join(', ');
    return [`the state digests differ at instance ${digests[0]?.applied}: ${parts}`];
  }
  return [];
}
