import { OperatingError } from '#foundation';
import { nodeNames, nodeSetOf, type QuorumSystem, usesFastRounds, writesSurvive, writesTest } from '#quorums';
import type { WritePath } from './measure-results.ts';
import { holds, type ObservedRow, patience, rowOf, watchedRow } from './observe-paths.ts';
import type { ObservedCluster, WaitResult } from './observed-cluster.ts';
import { orderOfDeath } from './order-of-death.ts';

/**
 * The crash of `crashes` acceptors. `repeatsPhase1`: writes are not known to need only phase 2. `slowestMs`: the longest time that writes
 * took to resume in earlier trials.
 */
export type CrashTrial = Readonly<{
  path: WritePath;
  crashes: number;
  hasLeader: boolean;
  repeatsPhase1: boolean;
  slowestMs: number;
  /** Each turn has the victims that follow those of the turn before (default: 0). */
  turn?: number;
  /** Whether another attempt follows if writes do not go on, so that this one need not wait long (default: false). */
  isHasty?: boolean;
}>;

/** Where writes have to go on, these outlast the usual timeouts of the nodes. */
const promisedWrites = 20;
const hastyWaitMs = 8000;

/**
 * Kills nodes of a healthy cluster at once, and sees whether writes go on. The same cluster then loses one more node, but only if
 * writes have to stop at that: a cluster that has left its fast round on the way may survive more than a healthy one.
 * Empty: the only proposer cannot be replaced.
 */
export async function observeCrashes(
  system: QuorumSystem,
  cluster: ObservedCluster,
  trial: CrashTrial,
): Promise<readonly ObservedRow[]> {
  const { path, crashes, turn = 0, repeatsPhase1 } = trial;
  const nodes = cluster.alive.length;
  const first = await cluster.settledLeader(patience.progressMs);
  const losesProposer = path === 'leaderCrashed' && !cluster.alive.includes(first);
  const proposers = losesProposer && cluster.proposers.length > 1 ? [first] : [];
  if (losesProposer && proposers.length === 0 && !repeatsPhase1) return [];
  const leader = await weakLeader(system, cluster, trial, first);
  const order = orderOfDeath(system, { ...trial, leader, alive: cluster.alive });
  const inTurn = [...order.slice(turn * crashes), ...order.slice(0, turn * crashes)];
  // While the clients are held, nothing collides, so the leader can open its fast round again.
  await cluster.keepOnly(inTurn.slice(crashes - nodes), { holdsClients: true, proposers });
  // Nodes that end because others have crashed are a part of the result.
  cluster.toleratesExits = true;
  const row = await observeWrites(system, cluster, trial);
  const isSound = row.hasProgress === true && row.agrees === true && cluster.firstExit === null;
  const fewer = isSound && !losesProposer && turn === 0 ? await oneTooFew(system, cluster, trial, leader) : null;
  if (fewer === null) return [row];
  await cluster.keepOnly(fewer);
  const slowestMs = Math.max(trial.slowestMs, row.resumedAfterMs ?? 0);
  return [row, await observeWrites(system, cluster, { ...trial, slowestMs })];
}

/**
 * The promise holds for the worst choice of the leader, and one with much weight survives more. So such a leader is the first victim, and
 * its successor is the leader that lives. @throws OperatingError NO_LEADER
 */
async function weakLeader(
  system: QuorumSystem,
  cluster: ObservedCluster,
  trial: CrashTrial,
  leader: string,
): Promise<string> {
  if (trial.path !== 'leaderAlive' || usesFastRounds(system) || !cluster.alive.includes(leader)) return leader;
  const promised = writesSurvive(system, trial).leaderAlive?.survived ?? Infinity;
  const order = orderOfDeath(system, { ...trial, leader, alive: cluster.alive });
  const others = order.slice(0, -1);
  const isStrong = predictionFor(system, trial, order.slice(promised + 1)) === 'progress';
  if (!isStrong || predictionFor(system, { ...trial, path: 'leaderCrashed' }, others) !== 'progress') return leader;
  await cluster.keepOnly(others);
  return cluster.steadyLeader(patience.progressMs);
}

/** The living nodes but one, with which writes have to stop. Null: there are none. */
async function oneTooFew(
  system: QuorumSystem,
  cluster: ObservedCluster,
  trial: CrashTrial,
  leader: string,
): Promise<readonly string[] | null> {
  const fewerWith = (path: WritePath, leading: string): readonly string[] | null => {
    const fewer = orderOfDeath(system, { ...trial, path, leader: leading, alive: cluster.alive }).slice(1);
    return fewer.length > 0 && predictionFor(system, { ...trial, path }, fewer) === 'no progress' ? fewer : null;
  };
  const fewer = fewerWith(trial.path, leader);
  if (fewer === null || trial.path === 'leaderAlive') return fewer;
  const successor = await successorIn(cluster);
  return successor === null ? null : (fewerWith('leaderCrashed', successor) ?? fewerWith('leaderAlive', successor));
}

/** Writes without a collision can succeed where a collision blocks the log. So the operations come at the same moments. */
async function observeWrites(system: QuorumSystem, cluster: ObservedCluster, trial: CrashTrial): Promise<ObservedRow> {
  if (trial.hasLeader || usesFastRounds(system)) cluster.letOperationsCollide();
  const predicted = predictionFor(system, trial, cluster.alive);
  const isPromised = predicted === 'progress';
  const promisedMs = trial.isHasty === true ? hastyWaitMs : patience.progressMs;
  const waitMs = Math.max(isPromised ? promisedMs : patience.noProgressMs, trial.slowestMs * patience.factor);
  const first = await cluster.writes(waitMs);
  const withExit = (row: ObservedRow): ObservedRow =>
    cluster.firstExit === null ? row : { ...row, measured: `${row.measured}; ${cluster.firstExit}` };
  const rowWith = (seen: WaitResult): ObservedRow => withExit(rowOf(cluster, predicted, seen));
  if (predicted === 'no progress') return withExit(await watchedRow(cluster, first));
  if (first.isSeen !== true) return rowWith(first);
  const lasted = await cluster.lastingWrites(waitMs, isPromised ? promisedWrites : undefined);
  const stop = `writes stopped after ${lasted.writes + 1}`;
  const sentence = lasted.hasStopped ? stop : `${first.sentence}, then ${lasted.writes} more`;
  return { ...rowWith({ ...lasted, sentence }), resumedAfterMs: Math.round(first.afterMs) };
}

/** Between the promise and the loss of all quorums, the result depends on how the nodes recover. */
function predictionFor(
  system: QuorumSystem,
  { path, hasLeader, repeatsPhase1 }: CrashTrial,
  living: readonly string[],
): ObservedRow['predicted'] {
  if (writesTest(system, path, { repeatsPhase1 })(nodeSetOf(living, nodeNames(system)))) return 'progress';
  const mayLead = path === 'leaderAlive' || !hasLeader || holds(system, 'leaderChange', living);
  return holds(system, 'fast', living) || (mayLead && holds(system, 'classic', living)) ? 'either' : 'no progress';
}

/** Null: no leader stays. */
async function successorIn(cluster: ObservedCluster): Promise<string | null> {
  try {
    return await cluster.steadyLeader(patience.noProgressMs);
  } catch (error) {
    if (error instanceof OperatingError && error.code === 'NO_LEADER') return null;
    throw error;
  }
}
