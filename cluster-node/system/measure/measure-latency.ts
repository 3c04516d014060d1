import { medianInterval, writeJson } from '#foundation';
import { openRun } from '#harness/stored';
import type { Cluster } from '#interfaces';
import { nodeNames, withoutFast } from '#quorums';
import { type DelayTable, geographyOf } from '#quorums/report';
import { readPaxosFiles } from '../paxos-files.ts';
import { paxosSystem } from '../paxos-system.ts';
import { preparePaxosRun } from '../plan/prepare-paxos-run.ts';
import { clientOf, clientsDecided } from './decided-operations.ts';
import { openRound, steeringOf } from './led-cluster.ts';
import type { AvailabilityRequest } from './measure-availability.ts';
import { measureThroughput } from './measure-throughput.ts';

/** The paths on which clients wait for an answer. */
export type AnsweringPath = 'fast' | 'classic';

export type LatencyRequest = Omit<AvailabilityRequest, 'predictions' | 'say'> &
  Readonly<{
    path: AnsweringPath;
    /** Delays between the nodes, the leader, and the nodes that have clients; null: no delays, n1 leads, all have clients. */
    delays: DelayTable | null;
  }>;

/** The answer times of one cluster, measured with one operation at a time. */
export type MeasuredLatency = Readonly<{
  /** The median of the per-node medians, over all nodes with clients; null if one of them had no operation on this path. */
  medianMs: number | null;
  /** Number of operations, and of those that were decided on this path and answered. */
  operations: number;
  onPath: number;
  /** Measured afterwards, with many concurrent clients. */
  writesPerSecond: number;
}>;

const operationsPerHome = 5;
const opTimeoutMs = 5_000;
/** Time until every node has learned the last decision, beyond the longest delay between two nodes. */
const settleMs = 50;
const window = 'latency';

/**
 * Measures the answer times on one path with all nodes up. No timeout changes the round, so that every operation can take the path.
 * @throws OperatingError when the cluster does not start, or the chosen node does not become leader
 */
export async function measureLatency(request: LatencyRequest): Promise<MeasuredLatency> {
  const { system, path, environment, delays, seed, storeDirectory, startedAt, signal } = request;
  const nodes = nodeNames(system);
  const geography = delays === null ? null : geographyOf(nodes, delays);
  const nameOf = (index: number): string => nodes[index] ?? '';
  const plan = preparePaxosRun('register', {
    environment: environment.name,
    seed: String(seed),
    quorums: path === 'classic' ? withoutFast(system) : system,
    nemesis: 'none',
  });
  const run = openRun({ storeDirectory, plan: { ...plan, scenario: 'latency' }, startedAt });
  const { directory } = run.files;
  const place = { runId: run.id, directory, seed, steered: true };
  const links = geography === null ? {} : { linkDelaysMs: geography.delaysMs };
  await using cluster = await environment.start(
    paxosSystem(plan, { roundsBy: 'request' }),
    { ...place, ...links },
    signal,
  );
  await openRound(cluster, nameOf(geography?.leader ?? 0), { kind: path, signal });
  const homes = geography === null ? nodes : geography.homes.map(nameOf);
  const waited = await waitingTimes(cluster, {
    homes,
    settleMs: settleMs + Math.max(0, ...(geography?.delaysMs.flat() ?? [])),
    signal,
  });
  await steeringOf(cluster).letGo(); // steered nodes recover no collisions
  const writesPerSecond = await measureThroughput(cluster, homes, signal);
  const { traces } = await readPaxosFiles(await cluster.collect(signal));
  const decided = clientsDecided(traces, path === 'fast' ? 1 : 0, window);
  const onPath = waited.map((ofHome) => ofHome.filter(({ client, isAnswered }) => isAnswered && decided.has(client)));
  const medians = onPath.map((ofHome) => medianInterval(ofHome.map(({ tookMs }) => tookMs)).median);
  const measured: MeasuredLatency = {
    medianMs: medians.includes(Number.NaN) ? null : medianInterval(medians).median,
    operations: waited.flat().length,
    onPath: onPath.flat().length,
    writesPerSecond,
  };
  writeJson(`${directory}/latency.json`, measured);
  return measured;
}

type Waited = Readonly<{ client: string; isAnswered: boolean; tookMs: number }>;

/** Writes through each home node in sequence. The first operation of each opens the connection and does not count. */
async function waitingTimes(
  cluster: Cluster,
  times: Readonly<{ homes: readonly string[]; settleMs: number; signal: AbortSignal }>,
): Promise<readonly (readonly Waited[])[]> {
  const { clock } = cluster;
  const waited: (readonly Waited[])[] = [];
  let count = 0;
  for (const home of times.homes) {
    await clock.sleep(times.settleMs, times.signal);
    await using endpoint = cluster.connect(home);
    const ofHome: Waited[] = [];
    while (ofHome.length <= operationsPerHome) {
      times.signal.throwIfAborted();
      count += 1;
      const client = clientOf(window, count);
      const startNs = clock.nowNs();
      const attempt = { client, sequence: 1, acknowledged: 1, f: 'write', key: home, value: count };
      const { kind } = await endpoint.attempt(attempt, opTimeoutMs);
      ofHome.push({ client, isAnswered: kind === 'ok', tookMs: (clock.nowNs() - startNs) / 1e6 });
    }
    waited.push(ofHome.slice(1));
  }
  return waited;
}
