import { hash } from 'node:crypto';
import type { LocalRead } from '#checker';
import type { Cluster } from '#interfaces';

/** The workload whose client reads from the state of its own node. */
export const localReadWorkload = 'local read';

type ReadCluster = Pick<Cluster, 'nodes' | 'connect' | 'clock'>;

/** Of more keys, every second, third or later one is read. */
const keysMax = 500;
const askTimeoutMs = 2000;
/** After this many reads without an answer, a node is left alone. */
const failuresMax = 3;
const shownLengthMax = 60;

/** Reads the keys from each node's own state. Those that differ are read again after `agreeMs`. */
export async function readLocally(
  cluster: ReadCluster,
  { keys, agreeMs, signal }: Readonly<{ keys: readonly string[]; agreeMs: number; signal: AbortSignal }>,
): Promise<readonly LocalRead[]> {
  const step = Math.ceil(keys.length / keysMax);
  const sample = keys.filter((_, place) => place % step === 0);
  const first = await readRound(cluster, sample, signal);
  const differing = sample.filter((key) => new Set(Object.values(first.get(key) ?? {})).size > 1);
  if (differing.length > 0) await cluster.clock.sleep(agreeMs, signal);
  const second = await readRound(cluster, differing, signal);
  return [...first].map(([key, values]) => {
    const again = second.get(key);
    return { key, values, ...(again !== undefined && { again }) };
  });
}

async function readRound(
  cluster: ReadCluster,
  keys: readonly string[],
  signal: AbortSignal,
): Promise<ReadonlyMap<string, LocalRead['values']>> {
  const byNode = await Promise.all(cluster.nodes.map((node) => readNode(cluster, { node, keys, signal })));
  return new Map(
    keys.map((key) => [key, Object.fromEntries(byNode.flatMap((values) => values.get(key) ?? []))] as const),
  );
}

/** For each key that the node has answered, one entry with the node and the value. */
async function readNode(
  cluster: ReadCluster,
  { node, keys, signal }: Readonly<{ node: string; keys: readonly string[]; signal: AbortSignal }>,
): Promise<ReadonlyMap<string, readonly (readonly [string, string])[]>> {
  await using endpoint = cluster.connect(node);
  const values = new Map<string, readonly (readonly [string, string])[]>();
  const read = { client: `${localReadWorkload} ${node}`, f: 'read', value: null, workload: localReadWorkload };
  for (const [sequence, key] of keys.entries()) {
    signal.throwIfAborted();
    if (sequence - values.size >= failuresMax) break;
    const ended = await endpoint.attempt({ ...read, key, sequence, acknowledged: sequence }, askTimeoutMs);
    if (ended.kind === 'ok') values.set(key, [[node, shown(ended.value)]]);
  }
  return values;
}

function shown(value: unknown): string {
  const text = JSON.stringify(value ?? null);
  return text.length <= shownLengthMax ? text : `${text.slice(0, 40)}... (${hash('sha256', text).slice(0, 12)})`;
}
