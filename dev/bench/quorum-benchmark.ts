import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { NodeStatus } from '#cluster-node';
import { Children } from './children.ts';
import { LoadGenerator } from './load.ts';
import { costsBetween, costsPerDecision, meanCosts, type NodeCosts, sumOfCosts } from './node-costs.ts';
import { nodeStatus } from './node-status.ts';
import { type PaxosCluster, type QuorumSizes, startPaxosCluster } from './paxos-cluster.ts';
import { temporaryDirectory } from './temporary-directory.ts';

export type QuorumSetting = Readonly<{
  nodes: number;
  sizes: Readonly<{ phase1: number; classic: number; fast: number }>;
}>;

export const quorumSettings: readonly QuorumSetting[] = [
  { nodes: 3, sizes: { phase1: 2, classic: 2, fast: 3 } },
  { nodes: 5, sizes: { phase1: 3, classic: 3, fast: 4 } },
  { nodes: 10, sizes: { phase1: 8, classic: 3, fast: 7 } },
];

export type QuorumBenchOptions = Readonly<{
  settings: readonly QuorumSetting[];
  /** Duration of the measurement of the idle cluster, and of the cluster under load. */
  seconds: number;
  /** Number of outstanding writes, all at one home node. */
  clients: number;
}>;

/** The cost per decision for each role in one cluster, without the background load. */
export type QuorumMeasurement = Readonly<{
  kind: 'classic' | 'fast';
  nodes: number;
  sizes: QuorumSizes;
  decisions: Readonly<{ fast: number; classic: number }>;
  /** Number of rounds begun during the measurement. 0 in a steady state. */
  newRounds: number;
  /** Costs per decision. `total`: all nodes. `other`: mean of the nodes that are neither leader nor home node. */
  costs: Readonly<Record<'total' | 'leader' | 'home' | 'other', NodeCosts>>;
  /** Messages per second of all nodes in an idle cluster. */
  idleMessagesPerSecond: number;
}>;

const settleMs = 1_000;
/** The load starts this much earlier and ends this much later than the measurement. */
const marginMs = 1_000;

/**
 * Measures classic and fast rounds in each setting, from the counters of the nodes. All clients have the same home
 * node, which does not lead. Its proposals reach every acceptor in the same order, so fast rounds do not collide.
 * @throws Error if the leader changes during a measurement
 */
export async function benchmarkQuorums(
  { settings, seconds, clients }: QuorumBenchOptions,
  report: (measurement: QuorumMeasurement) => void,
): Promise<void> {
  await using children = new Children();
  using directory = temporaryDirectory();
  for (const { nodes, sizes } of settings) {
    for (const kind of ['classic', 'fast'] as const) {
      const path = join(directory.path, `${kind}-${nodes}`);
      mkdirSync(path);
      const used: QuorumSizes = kind === 'fast' ? sizes : { ...sizes, fast: null };
      const protocol = kind === 'fast' ? 'fast-flexible' : 'flexible';
      await using cluster = await startPaxosCluster(children, path, { protocol, nodes, sizes: used });
      report({ kind, nodes, sizes: used, ...(await watch(cluster, seconds, clients)) });
    }
  }
}

async function watch(
  cluster: PaxosCluster,
  seconds: number,
  clients: number,
): Promise<Omit<QuorumMeasurement, 'kind' | 'nodes' | 'sizes'>> {
  await sleep(settleMs);
  const idle = await watched(cluster, seconds, async () => undefined);
  const leader = leaderOf(idle.after);
  const home = leader === 0 ? 1 : 0;
  const homePort = cluster.clientPorts[home];
  if (homePort === undefined) throw new Error('there is no home node besides the leader');
  await using generator = new LoadGenerator({ kind: cluster.kind, clientPorts: [homePort], clients });
  await generator.run({ warmUpSeconds: 0, seconds: 0 }); // its thread may take longer to start than the measurement lasts
  const times = { warmUpSeconds: marginMs / 1_000, seconds: seconds + marginMs / 1_000 };
  const busy = await watched(cluster, seconds, () => generator.run(times));
  if (leaderOf(busy.after) !== leader) throw new Error('the leader changed during the measurement; try again');

  const decisions = { fast: decided(busy, 'fast'), classic: decided(busy, 'classic') };
  const timesAsLong = busy.seconds / idle.seconds;
  const all = busy.costs.map((costs, node) =>
    costsPerDecision(costs, { costs: at(idle.costs, node), timesAsLong }, decisions.fast + decisions.classic),
  );
  const others = all.filter((_, node) => node !== leader && node !== home);
  return {
    decisions,
    newRounds: highestRound(busy.after) - highestRound(busy.before),
    costs: { total: sumOfCosts(all), leader: at(all, leader), home: at(all, home), other: meanCosts(others) },
    idleMessagesPerSecond: sumOfCosts(idle.costs).sentMessages / idle.seconds,
  };
}

type Watched = Readonly<{
  before: readonly NodeStatus[];
  after: readonly NodeStatus[];
  costs: readonly NodeCosts[];
  seconds: number;
}>;

/** Reads the status of all nodes at the beginning and at the end of `seconds`, while `act` runs. */
async function watched(cluster: PaxosCluster, seconds: number, act: () => Promise<unknown>): Promise<Watched> {
  const acted = act();
  await sleep(marginMs * 1.5);
  const startMs = performance.now();
  const before = await statuses(cluster);
  await sleep(seconds * 1_000);
  const elapsedMs = performance.now() - startMs;
  const after = await statuses(cluster);
  await acted;
  const costs = before.map((status, node) => costsBetween(status, at(after, node)));
  return { before, after, costs, seconds: elapsedMs / 1_000 };
}

function statuses({ adminPorts }: PaxosCluster): Promise<NodeStatus[]> {
  return Promise.all(adminPorts.map(nodeStatus));
}

function leaderOf(of: readonly NodeStatus[]): number {
  const leader = of.findIndex(({ leads }) => leads);
  if (leader === -1) throw new Error('there is no leader; try again');
  return leader;
}

function decided({ before, after }: Watched, kind: 'fast' | 'classic'): number {
  const count = (of: readonly NodeStatus[]): number => of.reduce((sum, { decisions }) => sum + decisions[kind], 0);
  return count(after) - count(before);
}

function highestRound(of: readonly NodeStatus[]): number {
  return Math.max(...of.map(({ round }) => round.n));
}

function at<T>(items: readonly T[], index: number): T {
  const item = items[index];
  if (item === undefined) throw new Error(`there is no item ${index}`);
  return item;
}
