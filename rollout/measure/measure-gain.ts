import { availableParallelism, loadavg } from 'node:os';
import { errorLine, OperatingError } from '#foundation';
import { checkedEnvironment } from '#harness/cluster';
import { type PlannedTest, type RunRequest, traitsOf } from '#harness/plan';
import { type QuorumSystem, systemJson, systemText } from '#quorums';
import type { DelayTable } from '#quorums/report';
import { type ComparedLatency, comparedLatency, type TimedSetting } from './compared-latency.ts';
import { type ClustersRequest, FreshClusters, type MeasurementContext } from './fresh-clusters.ts';
import { type LatencyPlaces, latencyPlaces } from './latency-places.ts';
import type { NodeTraits } from './observe-cluster.ts';
import { typicalTime } from './write-times.ts';

export type GainRequest = MeasurementContext &
  Readonly<{
    /** Plans a run of the system with these quorums and options, in the environment of the measurement. @throws UsageError */
    testWith: (quorums: QuorumSystem, options: RunRequest) => PlannedTest;
    traits: NodeTraits;
    today: QuorumSystem;
    candidate: QuorumSystem;
    delays: DelayTable;
  }>;

type Setting = 'today' | 'candidate';

/** What the new quorums gain under the user's delays. */
export type Gain = (ComparedLatency | Readonly<{ outcome: 'unmeasured'; why: string }>) &
  Readonly<{
    /** Whether real nodes had to wait for a processor, which adds to their times (default: false). */
    wasBusy?: boolean;
    /** The clusters of the measurement. `violation`: a crash, an alarm or a failed assertion in that cluster. */
    runs: readonly Readonly<{ setting: Setting; directory: string; violation?: string }>[];
  }>;

/** The time for moving the leader of one cluster. Virtual time is cheap. */
const placementMs = { real: 15_000, simulated: 60_000 } as const;

/** The load average includes the start of the clusters, so a little more than one task for each processor is usual. */
const busyTasksPerProcessor = 2;

/** Measures the latency of writes with both settings, each on a fresh cluster with the delays. Nothing else should run meanwhile. */
export async function measureGain(request: GainRequest): Promise<Gain> {
  const runs: Gain['runs'][number][] = [];
  const withImages = { ...request, built: new Map() };
  try {
    const candidate = await timedSetting(withImages, 'candidate', runs);
    // If the leader could not be moved, the other cluster needs the same one.
    const today = await timedSetting(withImages, 'today', runs, candidate.leader);
    const areAlike = (one: string, other: string): boolean =>
      today.areAlike(one, other) && candidate.areAlike(one, other);
    const compared = comparedLatency({ today, candidate }, candidate.homes, areAlike);
    if (compared === null) return { outcome: 'unmeasured', why: 'no node took writes with both settings', runs };
    const wasBusy = !today.isVirtual && (loadavg()[0] ?? 0) > busyTasksPerProcessor * availableParallelism();
    return { ...compared, ...(wasBusy && { wasBusy }), runs };
  } catch (error) {
    if (request.signal.aborted) return { outcome: 'unmeasured', why: 'the time was up', runs };
    if (!(error instanceof OperatingError)) throw error;
    return { outcome: 'unmeasured', why: errorLine(error).replace(/\.$/, ''), runs };
  }
}

/** Adds its clusters to `runs`. `otherLeader`: that of the other setting. @throws UsageError, OperatingError */
async function timedSetting(
  request: GainRequest & Pick<ClustersRequest, 'built'>,
  setting: Setting,
  runs: Gain['runs'][number][],
  otherLeader: string | null = null,
): Promise<
  TimedSetting & Pick<LatencyPlaces, 'areAlike'> & Readonly<{ homes: readonly string[]; isVirtual: boolean }>
> {
  const { testWith, delays, [setting]: quorums } = request;
  const { plan, profile } = testWith(quorums, { nemesis: 'none' });
  const { delaysMs, leaders, clients, writeMinMs, areAlike } = latencyPlaces(plan, quorums, delays);
  const test = testWith(quorums, { nemesis: 'none', linkDelay: JSON.stringify({ nodes: plan.nodes, ms: delaysMs }) });
  const { environment, refused } = await checkedEnvironment(plan.environment, [], profile);
  const { isVirtual } = traitsOf(plan.environment);
  const alike = plan.nodes.filter((node) => areAlike(otherLeader ?? '', node));
  const say = (line: string): void => request.say(`measuring with ${systemText(quorums)}: ${line}`);
  const clusters = new FreshClusters({ ...request, test, environment, say });
  const rows = await clusters.observe({
    path: 'latency',
    quorums: systemJson(quorums),
    leaders: alike.length === 0 || leaders.includes(otherLeader ?? '') ? leaders : alike,
    placementMs: placementMs[isVirtual ? 'simulated' : 'real'],
    canPartition: !refused.includes('partition'),
    clients: [...new Set(clients)],
    delayMaxMs: Math.max(...delaysMs.flat()),
  });
  const violation = rows.find(({ isViolation }) => isViolation === true)?.measured;
  for (const directory of clusters.directories)
    runs.push({ setting, directory, ...(violation?.endsWith(directory) === true && { violation }) });
  const { times, measured = '' } = rows.at(-1) ?? {};
  if (times === undefined) throw new OperatingError('NOT_MEASURED', `with ${systemText(quorums)}, ${measured}`);
  const timedNodes = times.clients.map(({ node }) => node);
  // The tolerance is for timers that fire early.
  if (typicalTime(times, timedNodes).high < 0.8 * writeMinMs - 1)
    throw new OperatingError(
      'NOT_MEASURED',
      `with ${systemText(quorums)}, writes were faster than any quorum can answer. Either the nodes do not wait for one, or their messages bypass the delays`,
    );
  return { ...times, leaders, areAlike, homes: clients, isVirtual };
}
