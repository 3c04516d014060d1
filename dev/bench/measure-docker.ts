import { mkdtempDisposable } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { paxosSystem, preparePaxosRun } from '#cluster-node/system';
import { OperatingError } from '#foundation';
import { DockerEnvironment } from '#harness/cluster';
import type { Cluster } from '#interfaces';

// `npm run bench -- environment`: measures the time to start, partition and remove a cluster of containers, with the image
// already built. Prints each of three measurements, in milliseconds.

const repetitions = 3;
const never = new AbortController().signal;
const environment = new DockerEnvironment({ announce: (line) => console.error(line) });

/** Starts a cluster, uses it and removes it. Returns the startup time, including a first operation, and the removal time. */
async function withCluster(
  nodeCount: number,
  use: (cluster: Cluster) => Promise<void>,
): Promise<Readonly<{ startMs: number; removalMs: number }>> {
  await using directory = await mkdtempDisposable(join(tmpdir(), 'ballotproof-bench-'));
  const plan = preparePaxosRun('register', { seed: '7', nodes: String(nodeCount), nemesis: 'none' });
  const startedMs = performance.now();
  await using cluster = await environment.start(
    paxosSystem(plan),
    { runId: 'bench', directory: directory.path, seed: 7 },
    never,
  );
  await firstCompletedOp(cluster);
  const startMs = since(startedMs);
  await use(cluster);
  const removedMs = performance.now();
  await cluster[Symbol.asyncDispose]();
  return { startMs, removalMs: since(removedMs) };
}

function since(startMs: number): number {
  return Math.round(performance.now() - startMs);
}

async function firstCompletedOp(cluster: Cluster): Promise<void> {
  await using endpoint = cluster.connect('n1');
  for (let sequence = 1; ; sequence += 1) {
    const write = { client: 'bench', sequence, acknowledged: sequence - 1, f: 'write', key: 'k', value: sequence };
    if ((await endpoint.attempt(write, 10_000)).kind === 'ok') return;
  }
}

/** Measures the time until every holder confirms its rules, then verifies the partition. */
async function measurePartition(cluster: Cluster): Promise<number> {
  const { nodes } = cluster;
  const halves = [nodes.slice(0, nodes.length / 2), nodes.slice(nodes.length / 2)] as const;
  const grudge = Object.fromEntries(nodes.map((node) => [node, halves[0].includes(node) ? halves[1] : halves[0]]));
  const fault = { kind: 'partition', variant: 'halves', grudge } as const;
  const startMs = performance.now();
  const active = await cluster.faults.inject(fault, never);
  const elapsedMs = since(startMs);
  const { effective, evidence } = await active.probe(never);
  if (!effective) throw new OperatingError('FAULT_WITHOUT_EFFECT', evidence);
  await active.heal(never);
  return elapsedMs;
}

const starts: number[] = [];
const removals: number[] = [];
const partitions: number[] = [];
await environment.prepare();
for (let count = 0; count < repetitions; count += 1) {
  const { startMs, removalMs } = await withCluster(5, async () => {});
  starts.push(startMs);
  removals.push(removalMs);
}
await withCluster(10, async (cluster) => {
  for (let count = 0; count < repetitions; count += 1) partitions.push(await measurePartition(cluster));
});
const rows = [
  ['5 nodes, image built, until the first completed operation', starts, 4_000],
  ['a partition over 10 nodes, until it is in force everywhere', partitions, 100],
  ['removal of 5 nodes', removals, 2_000],
] as const;
console.log('docker, in milliseconds');
for (const [what, measured, aimMs] of rows) {
  console.log(`  ${what.padEnd(60)} ${measured.join(', ').padEnd(22)} aim: under ${aimMs}`);
}
