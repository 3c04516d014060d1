import { counted } from '#foundation';
import { held, type OracleVerdict, type RunRecords, type SeenDigest, untested, violated } from './oracle.ts';

const checker = 'replica hashes';

/** States with the same applied index have the same hash, at whichever nodes and times they were seen. A node may lag. */
export function replicasAgree({ digests, nodes }: RunRecords): readonly OracleVerdict[] {
  if (digests === undefined) return [];
  const first = new Map<number, SeenDigest>();
  const [indexes, compared] = [new Set<number>(), new Set<string>()];
  for (const seen of digests) {
    const earlier = first.get(seen.applied) ?? seen;
    first.set(seen.applied, earlier);
    if (earlier.digest !== seen.digest) {
      const sentence = `at the applied index ${seen.applied}, ${stateText(earlier)}, but ${stateText(seen)}.`;
      return [violated(checker, 'Replicas differ', sentence)];
    }
    if (earlier.node === seen.node && nodes.length > 1) continue;
    indexes.add(seen.applied);
    compared.add(earlier.node).add(seen.node);
  }
  if (indexes.size === 0) {
    const why = digests.length === 0 ? 'no node answered "digest"' : 'no two nodes reported the same applied index';
    return [untested(checker, `${why}, so their states were not compared`)];
  }
  const left = nodes.filter((node) => !compared.has(node));
  const highest = [...indexes].reduce((one, other) => Math.max(one, other));
  const except = left.length === 0 ? '' : ` Never compared: ${left.join(', ')}.`;
  return [
    held(checker, `The hashes were equal at ${counted(indexes.size, 'point')}, up to index ${highest}.${except}`),
  ];
}

function stateText({ node, digest, atMs }: SeenDigest): string {
  return `${node} had the hash ${digest} (at ${(atMs / 1000).toFixed(1)} s)`;
}
