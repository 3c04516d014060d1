import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { Children } from './children.ts';
import type { LoadTimes } from './closed-loop.ts';
import { LoadGenerator } from './load.ts';
import { costsBetween, sumOfCosts } from './node-costs.ts';
import { nodeStatus } from './node-status.ts';
import type { Protocol } from './options.ts';
import { type PaxosCluster, quorumSizes, startPaxosCluster } from './paxos-cluster.ts';
import { temporaryDirectory } from './temporary-directory.ts';

/** The settings of `npm run bench -- record`. */
export type RecordBenchOptions = Readonly<{
  protocols: readonly Protocol[];
  nodes: number;
  clients: number;
  /** Number of times that both clusters are restarted, because some processes of the same program are consistently faster. */
  clusters: number;
  /** Number of slice pairs for each pair of clusters. */
  pairs: number;
  secondsPerSlice: number;
  warmUpSeconds: number;
}>;

/** The result of one cluster in one time slice. `cpuMs`: processor time of all nodes, user and system, per write. */
export type Slice = Readonly<{ perSecond: number; cpuMs: number }>;

/** Two successive slices: nodes that record their inputs, and nodes that do not. */
export type SlicePair = Readonly<{ recording: Slice; plain: Slice }>;

/** Load before each slice, so that remaining work of the other cluster is finished. */
const leadInSeconds = 0.2;

/**
 * Compares nodes with and without recording in short alternating slices, so that other load on the machine affects both. The order
 * changes with each slice pair. Results are reported once per pair of clusters.
 */
export async function benchmarkRecording(
  options: RecordBenchOptions,
  report: (protocol: Protocol, pairs: readonly SlicePair[]) => void,
): Promise<void> {
  await using children = new Children();
  using directory = temporaryDirectory();
  for (const protocol of options.protocols) {
    for (let number = 0; number < options.clusters; number += 1) {
      const path = join(directory.path, `${protocol}-${number}`);
      report(protocol, await comparedPairs(children, path, protocol, options));
    }
  }
}

async function comparedPairs(
  children: Children,
  path: string,
  protocol: Protocol,
  { nodes, clients, pairs, secondsPerSlice, warmUpSeconds }: RecordBenchOptions,
): Promise<readonly SlicePair[]> {
  const start = (name: string, recordsInputs: boolean): Promise<PaxosCluster> => {
    mkdirSync(join(path, name), { recursive: true });
    const sizes = quorumSizes(protocol, nodes);
    return startPaxosCluster(children, join(path, name), { protocol, nodes, sizes, recordsInputs });
  };
  await using recordingCluster = await start('recording', true);
  await using plainCluster = await start('plain', false);
  await using recordingLoad = new LoadGenerator({ ...recordingCluster, clients });
  await using plainLoad = new LoadGenerator({ ...plainCluster, clients });
  const recordingSlice = (times: LoadTimes): Promise<Slice> => slice(recordingCluster, recordingLoad, times);
  const plainSlice = (times: LoadTimes): Promise<Slice> => slice(plainCluster, plainLoad, times);

  const warmUp = { warmUpSeconds: 0, seconds: warmUpSeconds };
  await recordingSlice(warmUp);
  await plainSlice(warmUp);
  const times = { warmUpSeconds: leadInSeconds, seconds: secondsPerSlice };
  const compared: SlicePair[] = [];
  for (let pair = 0; pair < pairs; pair += 1) {
    if (pair % 2 === 0) {
      const recording = await recordingSlice(times);
      compared.push({ recording, plain: await plainSlice(times) });
    } else {
      const plain = await plainSlice(times);
      compared.push({ recording: await recordingSlice(times), plain });
    }
  }
  return compared;
}

async function slice({ adminPorts }: PaxosCluster, load: LoadGenerator, times: LoadTimes): Promise<Slice> {
  const before = await Promise.all(adminPorts.map(nodeStatus));
  const { throughput, writes } = await load.run(times);
  const after = await Promise.all(adminPorts.map(nodeStatus));
  const costs = before.flatMap((status, node) => {
    const later = after[node];
    return later === undefined ? [] : [costsBetween(status, later)];
  });
  return { perSecond: throughput.perSecond, cpuMs: sumOfCosts(costs).cpuMs / writes };
}
