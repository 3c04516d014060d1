import { waitOnClock } from '#harness/cluster';
import type { Cluster } from '#interfaces';
import { type AddFault, completeGrudge } from '#nemesis';
import { patience } from './observe-paths.ts';
import type { ObservedCluster } from './observed-cluster.ts';

/** `wanted`: the nodes that may lead, the best first. No attempt begins after `withinMs`. */
export type LeaderPlacement = Readonly<{
  observed: Pick<ObservedCluster, 'settledLeader'>;
  cluster: Pick<Cluster, 'nodes' | 'clock' | 'status'>;
  wanted: readonly string[];
  withinMs: number;
  canPartition: boolean;
  addFault: AddFault;
  signal: AbortSignal;
}>;

/** Longer than most election timeouts. */
const aloneMs = 1500;
const electionMs = 4000;
const statusTimeoutMs = 1000;

/**
 * Tries to make a wanted node the leader, with pauses and partitions. Returns the node that leads in the end, which may be another one.
 * @throws OperatingError NO_LEADER
 */
export async function placeLeader(placement: LeaderPlacement): Promise<string> {
  const { observed, wanted, withinMs } = placement;
  const { clock } = placement.cluster;
  let leader = await observed.settledLeader(patience.progressMs);
  const endNs = clock.nowNs() + withinMs * 1e6;
  while (wanted.length > 0 && !wanted.includes(leader) && clock.nowNs() < endNs) {
    await giveHeadStart(placement, leader);
    leader = await observed.settledLeader(patience.progressMs);
  }
  return leader;
}

/**
 * While only the wanted nodes run, their election timers fire first. The others then reach only them, so they cannot elect each other. The
 * old leader returns after the election.
 */
async function giveHeadStart(placement: LeaderPlacement, leader: string): Promise<void> {
  const { cluster, wanted, canPartition, addFault, signal } = placement;
  const others = cluster.nodes.filter((node) => node !== leader && !wanted.includes(node));
  const faults = [await addFault({ kind: 'pause', nodes: [leader] })];
  if (others.length > 0) {
    const pause = await addFault({ kind: 'pause', nodes: others });
    const grudge = completeGrudge(others.map((node) => [node]));
    if (canPartition && others.length > 1)
      faults.push(await addFault({ kind: 'partition', variant: 'bridge', grudge }));
    await cluster.clock.sleep(aloneMs, signal);
    await pause.heal(signal);
  }
  const hasSuccessor = async (): Promise<boolean> => {
    const reports = await Promise.all([...wanted, ...others].map((node) => cluster.status(node, statusTimeoutMs)));
    return reports.some((report) => report?.leads === true);
  };
  await waitOnClock(cluster.clock, hasSuccessor, { timeoutMs: electionMs, everyMs: 100, signal });
  for (const fault of faults.toReversed()) await fault.heal(signal);
}
