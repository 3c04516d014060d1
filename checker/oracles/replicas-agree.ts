import { counted } from '#foundation';
import { compareCounts, type ExactCount } from '../history/exact-count.ts';
import {
  held,
  lastError,
  type OracleVerdict,
  type Probes,
  type RunRecords,
  type SeenDigest,
  untested,
  violated,
} from './oracle.ts';

const checker = 'replica hashes';

/** States with the same applied index have the same hash, at whichever nodes and times they were seen. A node that lags is no violation. */
export function replicasAgree({ digests, nodes, probes }: RunRecords): readonly OracleVerdict[] {
  if (digests === undefined) return [];
  const first = new Map<ExactCount, SeenDigest>();
  const indexes = new Set<ExactCount>();
  const compared = new Set<SeenDigest>();
  for (const seen of digests) {
    const earlier = first.get(seen.applied) ?? seen;
    first.set(seen.applied, earlier);
    if (earlier.digest !== seen.digest) {
      const sentence = `at the applied index ${seen.applied}, ${stateText(earlier)}, but ${stateText(seen)}.`;
      // One of both went wrong after the last index that they are known to share.
      const shared = [...compared]
        .filter((one) => one.applied < seen.applied)
        .map(({ applied }) => first.get(applied)?.atMs ?? 0);
      const fromMs = shared.reduce((latest, atMs) => Math.max(latest, atMs), 0);
      return [violated(checker, 'Replicas differ', sentence, [Math.min(fromMs, earlier.atMs), seen.atMs])];
    }
    if (earlier.node === seen.node && nodes.length > 1) continue;
    indexes.add(seen.applied);
    compared.add(earlier).add(seen);
  }
  const gap = probes && (nodeGap(nodes, { digests, compared, probes }) ?? writesGap([...first.values()], probes));
  if (typeof gap === 'string') return [untested(checker, gap, 'unansweredRequest')];
  if (indexes.size === 0) {
    const why = digests.length === 0 ? 'no node answered "digest"' : 'no two nodes reported the same applied index';
    return [
      untested(
        checker,
        `${why}, so their states were not compared`,
        digests.length === 0 ? 'unansweredRequest' : 'idleCheck',
      ),
    ];
  }
  const left = nodes.filter((node) => ![...compared].some((seen) => seen.node === node));
  const except = left.length === 0 ? '' : ` Never compared: ${left.join(', ')}.`;
  const points = `${counted(indexes.size, 'point')}, up to index ${highest([...indexes])}`;
  return [held(checker, `The hashes were equal at ${points}.${except}`)];
}

/** For each node, a copy of the records in which its last hash is wrong. */
export function plantHashes(records: RunRecords): readonly RunRecords[] {
  const { digests = [], nodes } = records;
  return nodes.map((node) => {
    const isShared = (seen: SeenDigest): boolean =>
      digests.some((other) => other.applied === seen.applied && other.node !== node);
    const own = digests.findLast((seen) => seen.node === node && (nodes.length === 1 || isShared(seen)));
    // A single node can differ only from its own past.
    const others = digests.filter((seen) => seen !== own || nodes.length === 1);
    return { ...records, digests: own === undefined ? digests : [...others, { ...own, digest: `not ${own.digest}` }] };
  });
}

type Comparison = Readonly<{ digests: readonly SeenDigest[]; compared: ReadonlySet<SeenDigest>; probes: Probes }>;

/** Why a node was not compared after the last fault and write, in a state as new as any before them; null: each was. */
function nodeGap(nodes: readonly string[], { digests, compared, probes }: Comparison): string | null {
  const { settledMs } = probes;
  const late = digests.filter(({ atMs, lastMs = atMs }) => lastMs >= settledMs);
  const silent = nodes.filter((node) => !late.some((seen) => seen.node === node));
  if (silent.length > 0) {
    const when = digests.length === 0 ? '' : ' after the last write and fault';
    return `${silent.join(', ')} did not answer "digest"${when}, so the states were not compared${lastError(probes, 'digest', silent)}`;
  }
  const due = highest(digests.flatMap(({ atMs, applied }) => (atMs < settledMs ? applied : [])));
  const current = late.filter((seen) => compared.has(seen) && compareCounts(seen.applied, due) >= 0);
  const left = nodes.filter((node) => !current.some((seen) => seen.node === node));
  if (left.length === 0) return null;
  const ends = nodes.map((node) => `${node} at ${digests.findLast((seen) => seen.node === node)?.applied}`);
  return `the last state of ${left.join(', ')} was not compared, because "digest" ended with different indexes: ${ends.join(', ')}`;
}

/** Why the hashes do not show the run's writes; null: they do. `states`: the first answer with each index. */
function writesGap(states: readonly SeenDigest[], { lateMs }: Probes): string | null {
  if (lateMs === null) return 'no write was acknowledged, so "digest" compared none';
  if (states.every(({ applied, digest }) => String(applied) === digest))
    return 'the hash of "digest" is its applied index, so it says nothing about the state';
  const ordered = states.toSorted((one, other) => compareCounts(one.applied, other.applied));
  const changed = ordered.findLast(({ digest }, place) => place > 0 && digest !== ordered[place - 1]?.digest);
  if (changed !== undefined && changed.atMs >= lateMs) return null;
  const since = changed ?? ordered[0];
  const what = since === ordered.at(-1) ? `the index ${since?.applied} and its hash` : `the hash ${since?.digest}`;
  return `"digest" kept ${what} although writes were acknowledged, so they were not compared`;
}

function highest(counts: readonly ExactCount[]): ExactCount {
  return counts.reduce((one, other) => (compareCounts(one, other) < 0 ? other : one), 0);
}

function stateText({ node, digest, atMs }: SeenDigest): string {
  return `${node} had the hash ${digest} (at ${(atMs / 1000).toFixed(1)} s)`;
}
