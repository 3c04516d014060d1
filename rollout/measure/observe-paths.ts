import { OperatingError } from '#foundation';
import { nodeNames, nodeSetOf, pathTest, type QuorumPath, type QuorumSystem, usesFastRounds } from '#quorums';
import type { AvailabilityRow } from './measure-results.ts';
import type { ObservedCluster, Sign, WaitResult } from './observed-cluster.ts';
import type { WriteTimes } from './write-times.ts';

/** A row without the columns that all rows of a path share. `times`: only in a measurement of the latency. */
export type ObservedRow = Omit<AvailabilityRow, 'path' | 'survives'> & Readonly<{ times?: WriteTimes }>;

/** Limits of a wait. Progress that must not happen is awaited under load `factor` times as long as the progress before it took. */
export const patience = { progressMs: 30_000, noProgressMs: 5000, factor: 3 } as const;

/** Keeps the leader and a smallest classic quorum, and then kills one more node. `seeksWindow`: without a phase-1 quorum, writes have to last. */
export async function observeClassic(
  system: QuorumSystem,
  cluster: ObservedCluster,
  seeksWindow = false,
): Promise<readonly ObservedRow[]> {
  const leader = await cluster.settledLeader(patience.progressMs);
  // A leader needs a phase-1 quorum to leave a fast round.
  const paths: readonly QuorumPath[] = usesFastRounds(system) ? ['classic', 'leaderChange'] : ['classic'];
  await cluster.keepOnly(smallest(system, paths, lightFirst(system, cluster.alive), leader));
  const survived = await cluster.writes(patience.progressMs);
  const isOnlyClassic = survived.isSeen === true && !holds(system, 'leaderChange', cluster.alive);
  const lasted = isOnlyClassic && seeksWindow ? await cluster.lastingWrites(longerThan(survived)) : null;
  const first = {
    ...rowOf(cluster, 'progress', lasted?.hasStopped === true ? lasted : survived),
    ...(isOnlyClassic && {
      withoutPhase1: { writes: 1 + (lasted?.writes ?? 0), hasStopped: lasted?.hasStopped === true },
    }),
  };
  if (first.agrees !== true) return [first];
  await cluster.keepOnly(tooFew(system, ['classic', 'fast'], cluster.alive, leader));
  return [first, await watchedRow(cluster, await cluster.writes(longerThan(survived)))];
}

/** Keeps a smallest phase-1 quorum without the leader, and then kills the new leader. */
export async function observeLeaderChange(
  system: QuorumSystem,
  cluster: ObservedCluster,
): Promise<readonly ObservedRow[]> {
  const old = await cluster.settledLeader(patience.progressMs);
  const others = cluster.alive.filter((node) => node !== old);
  // Some systems call a candidate the leader. So a write is the better proof, where only a leader can perform it.
  const sign = (): Sign =>
    holds(system, 'classic', cluster.alive) && !holds(system, 'fast', cluster.alive) ? 'write' : 'leader';
  const newLeader = (timeoutMs: number): Promise<WaitResult> =>
    sign() === 'write' ? cluster.writes(timeoutMs) : cluster.leader(timeoutMs);
  const noLeader = async (timeoutMs: number): Promise<ObservedRow> =>
    watchedRow(cluster, await newLeader(timeoutMs), sign());
  if (others.length === cluster.alive.length) {
    // The proposers are nodes of their own, and there may be no third one. So only the missing progress is measured.
    if (cluster.proposers.length < 2) return [];
    await cluster.keepOnly(tooFew(system, ['leaderChange'], others, old), { proposers: [old] });
    return [await noLeader(patience.progressMs / 2)];
  }
  if (!holds(system, 'leaderChange', others)) {
    await cluster.keepOnly(others);
    return [await noLeader(patience.progressMs / 2)];
  }
  await cluster.keepOnly(smallest(system, ['leaderChange'], others, null));
  const survived = await newLeader(patience.progressMs);
  const first = rowOf(cluster, 'progress', survived);
  if (survived.isSeen === false && !holds(system, 'classic', cluster.alive)) {
    return [
      { ...first, agrees: null, measured: `${first.measured}, but a leader may need a classic quorum to say so` },
    ];
  }
  if (survived.isSeen !== true) return [first];
  let next: string;
  try {
    next = await cluster.steadyLeader(patience.progressMs);
  } catch (error) {
    if (!(error instanceof OperatingError) || error.code !== 'NO_LEADER') throw error;
    return [first, rowOf(cluster, 'no progress', { isSeen: null, sentence: error.message })];
  }
  await cluster.keepOnly(cluster.alive.filter((node) => node !== next));
  return [first, await noLeader(longerThan(survived))];
}

/** The nodes to keep, with the leader: a smallest fast quorum, or one node fewer. */
export function livingForFast(
  system: QuorumSystem,
  leader: string,
  predicted: ObservedRow['predicted'],
): readonly string[] {
  const quorum = smallest(system, ['fast'], nodeNames(system), leader);
  return predicted === 'progress' ? quorum : tooFew(system, ['fast'], quorum, leader);
}

export function rowOf(
  { killed }: Pick<ObservedCluster, 'killed'>,
  predicted: ObservedRow['predicted'],
  { isSeen, sentence }: Pick<WaitResult, 'isSeen' | 'sentence'>,
): ObservedRow {
  return {
    killed,
    predicted,
    measured: sentence,
    agrees: isSeen === null ? null : predicted === 'either' || isSeen === (predicted === 'progress'),
    ...(isSeen !== null && { hasProgress: isSeen }),
  };
}

/** The row of progress that must not happen. If the `first` wait has seen none, the watch goes on. */
export async function watchedRow(cluster: ObservedCluster, first: WaitResult, sign?: Sign): Promise<ObservedRow> {
  const seen = await cluster.keepWatching(first, sign);
  const isWatched = cluster.watchMs !== null && cluster.alive.length > 0;
  return {
    ...rowOf(cluster, 'no progress', seen),
    ...(seen.isSeen === false && isWatched && { watchedMs: Math.round(seen.afterMs) }),
    ...(seen.late !== undefined && { late: seen.late }),
  };
}

function longerThan({ afterMs }: WaitResult): number {
  return Math.max(patience.noProgressMs, afterMs * patience.factor);
}

export function holds(system: QuorumSystem, path: QuorumPath, nodes: readonly string[]): boolean {
  return pathTest(system, path)(nodeSetOf(nodes, nodeNames(system)));
}

/** Only a quorum of few heavy nodes shows that the nodes use their weights. */
function lightFirst(system: QuorumSystem, nodes: readonly string[]): readonly string[] {
  const weightOf = (node: string): number =>
    'weights' in system ? (system.weights[system.nodes.indexOf(node)] ?? 0) : 0;
  return nodes.toSorted((one, other) => weightOf(one) - weightOf(other));
}

/** Leaves out every node but `kept` that none of the paths needs. */
export function smallest(
  system: QuorumSystem,
  paths: readonly QuorumPath[],
  nodes: readonly string[],
  kept: string | null,
): readonly string[] {
  return nodes.reduce((living, node) => {
    const fewer = living.filter((other) => other !== node);
    return node !== kept && paths.every((path) => holds(system, path, fewer)) ? fewer : living;
  }, nodes);
}

/** Leaves out nodes, the leader last, until no path is open. */
function tooFew(
  system: QuorumSystem,
  paths: readonly QuorumPath[],
  nodes: readonly string[],
  leader: string,
): readonly string[] {
  const order = [...nodes.filter((node) => node !== leader), leader];
  return order.reduce(
    (living, node) =>
      paths.some((path) => holds(system, path, living)) ? living.filter((one) => one !== node) : living,
    nodes,
  );
}
