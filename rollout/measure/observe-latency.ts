import { counted, OperatingError } from '#foundation';
import type { SteadyLoad } from '#harness/run';
import type { Cluster } from '#interfaces';
import type { AddFault } from '#nemesis';
import { type ObservedRow, patience } from './observe-paths.ts';
import type { ObservedCluster } from './observed-cluster.ts';
import { placeLeader } from './place-leader.ts';
import type { WriteTimes } from './write-times.ts';

/** The writes to time. The delays are those of the plan. */
export type LatencyObservation = Readonly<{
  path: 'latency';
  /** The nodes that should lead. Empty: any may. */
  leaders: readonly string[];
  /** The time for moving the leader there. */
  placementMs: number;
  /** Whether partitions may help with that. */
  canPartition: boolean;
  /** The nodes that get the writes. */
  clients: readonly string[];
  /** The longest delay of a link. */
  delayMaxMs: number;
}>;

type TimedCluster = Readonly<{
  observed: ObservedCluster;
  cluster: Cluster;
  load: Pick<SteadyLoad, 'isHeld' | 'repeatWrite'>;
  addFault: AddFault;
  signal: AbortSignal;
}>;

const writesMin = 30;
/** The nodes take turns, so that a slow spell, or a leader that leaves its fast round, affects all of them. */
const turns = 3;
const writesPerTurnMin = 2;
/** A node that has refused or lost this many writes in one turn gets no further ones. */
const failuresMax = 3;
/** The time for the last operations of the load to end, beyond the delays of their messages. */
const drainMs = 500;
/** An operation and its announcement take at most this many message delays, unless it collides. */
const delaysPerWrite = 4;

/**
 * Times writes at each node with clients, while all nodes are up. Only one write is open at a time, so that fast rounds do not collide.
 * @throws OperatingError if no write succeeds, or the leader does not stay
 */
export async function observeLatency(
  observation: LatencyObservation,
  timed: TimedCluster,
): Promise<readonly ObservedRow[]> {
  const { leaders, placementMs, canPartition, delayMaxMs } = observation;
  const { observed, cluster, load, signal } = timed;
  const { hasLeader } = observed;
  const leader = await placeLeader({ ...timed, wanted: hasLeader ? leaders : [], withinMs: placementMs, canPartition });
  load.isHeld = true;
  await cluster.clock.sleep(drainMs + delaysPerWrite * delayMaxMs, signal);
  const clients = await timedClients(observation, timed);
  if (clients.length === 0) throw new OperatingError('NO_LEADER', 'no write succeeded at a node with clients');
  const lastLeader = await observed.steadyLeader(patience.progressMs);
  if (lastLeader !== leader && !(leaders.includes(leader) && leaders.includes(lastLeader)))
    throw new OperatingError('NO_LEADER', 'the leader changed during the measurement');
  const count = clients.reduce((sum, { writesMs }) => sum + writesMs.length, 0);
  const times = { leader: hasLeader ? leader : null, clients };
  return [{ killed: [], predicted: 'progress', measured: `${counted(count, 'write')} timed`, agrees: true, times }];
}

/** Leaves out the nodes that take no writes. */
async function timedClients(observation: LatencyObservation, timed: TimedCluster): Promise<WriteTimes['clients']> {
  const times = new Map<string, readonly number[]>(observation.clients.map((node) => [node, []]));
  for (let turn = 0; turn < turns; turn += 1) {
    for (const [node, earlier] of times) {
      const writesMs = await timedWrites(node, observation, timed);
      if (writesMs.length === 0) times.delete(node);
      else times.set(node, [...earlier, ...writesMs]);
    }
  }
  return Array.from(times, ([node, writesMs]) => ({ node, writesMs }));
}

/** Empty: the node takes too few writes. The first write does not count, because it opens a connection or takes over its key. */
async function timedWrites(
  node: string,
  { clients, delayMaxMs }: LatencyObservation,
  { cluster: { clock }, load, signal }: TimedCluster,
): Promise<readonly number[]> {
  const wanted = Math.max(writesPerTurnMin, Math.ceil(writesMin / turns / clients.length));
  const tookMs: number[] = [];
  let failures = 0;
  while (tookMs.length <= wanted) {
    // Every node has to hear of a write before the next one begins.
    await clock.sleep(delayMaxMs, signal);
    const startNs = clock.nowNs();
    if (await load.repeatWrite(node)) tookMs.push(Math.round((clock.nowNs() - startNs) / 1e4) / 100);
    else if (++failures >= failuresMax) return [];
  }
  return tookMs.slice(1);
}
