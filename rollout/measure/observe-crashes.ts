import { OperatingError } from '#foundation';
import { nodeNames, nodeSetOf, type QuorumSystem, usesFastRounds, writesSurvive, writesTest } from '#quorums';
import type { WritePath } from './measure-results.ts';
import { holds, type ObservedRow, patience, rowOf } from './observe-paths.ts';
import type { ObservedCluster } from './observed-cluster.ts';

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
}>;

/** Where writes have to go on, these outlast the usual timeouts of the nodes. */
const promisedWrites = 20;

/**
 * Kills nodes of a healthy cluster at once, and sees whether writes go on. The same cluster then loses one node after the other, but only
 * while writes have stopped or have to stop: a cluster that has left its fast round on the way may survive more than a healthy one.
 * Empty: the only proposer cannot be replaced.
 */
export async function observeCrashes(
  system: QuorumSystem,
  cluster: ObservedCluster,
  trial: CrashTrial,
): Promise<readonly ObservedRow[]> {
  const { path, crashes, repeatsPhase1 } = trial;
  const leader = await cluster.settledLeader(patience.progressMs);
  const isAcceptor = cluster.alive.includes(leader);
  const losesProposer = path === 'leaderCrashed' && !isAcceptor;
  const proposers = losesProposer && cluster.proposers.length > 1 ? [leader] : [];
  if (losesProposer && proposers.length === 0 && !repeatsPhase1) return [];
  // While the clients are held, nothing collides, so the leader can open its fast round again.
  await cluster.keepOnly(inOrderOfDeath(system, trial, leader).slice(crashes), { holdsClients: true, proposers });
  const rows = [await observeWrites(system, cluster, trial)];
  while (cluster.alive.length > 1 && rows.every(({ agrees }) => agrees === true)) {
    const goesOn = rows.at(-1)?.hasProgress === true;
    const fewerWith = (leading: string): readonly string[] =>
      inOrderOfDeath(system, trial, leading)
        .filter((node) => cluster.alive.includes(node))
        .slice(1);
    if (goesOn && (losesProposer || predictionFor(system, trial, fewerWith(leader)) !== 'no progress')) break;
    const leading = goesOn && path === 'leaderCrashed' ? await successorIn(cluster) : leader;
    if (leading === null) break;
    await cluster.keepOnly(fewerWith(leading));
    const slowestMs = Math.max(trial.slowestMs, rows[0]?.resumedAfterMs ?? 0);
    rows.push(await observeWrites(system, cluster, { ...trial, slowestMs }));
  }
  return rows;
}

/** Writes without a collision can succeed where a collision blocks the log. So the operations come at the same moments. */
async function observeWrites(system: QuorumSystem, cluster: ObservedCluster, trial: CrashTrial): Promise<ObservedRow> {
  if (trial.hasLeader || usesFastRounds(system)) cluster.letOperationsCollide();
  const predicted = predictionFor(system, trial, cluster.alive);
  const isPromised = predicted === 'progress';
  const waitMs = isPromised ? patience.progressMs : Math.max(patience.noProgressMs, trial.slowestMs * patience.factor);
  const first = await cluster.writes(waitMs);
  if (first.isSeen !== true || predicted === 'no progress') return rowOf(cluster, predicted, first);
  const lasted = await cluster.lastingWrites(waitMs, isPromised ? promisedWrites : undefined);
  const stop = `writes stopped after ${lasted.writes + 1}`;
  const sentence = lasted.hasStopped ? stop : `${first.sentence}, then ${lasted.writes} more`;
  return { ...rowOf(cluster, predicted, { ...lasted, sentence }), resumedAfterMs: Math.round(first.afterMs) };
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

/** The acceptors. The leader is the first or the last, and those whose loss stops writes soonest come before the others. */
function inOrderOfDeath(system: QuorumSystem, { path, repeatsPhase1 }: CrashTrial, leader: string): readonly string[] {
  const blockedBy = writesSurvive(system, { repeatsPhase1 })[path]?.blockedBy ?? 0;
  const nodes = nodeNames(system);
  const rankOf = (node: string): number => {
    if (node === leader) return path === 'leaderCrashed' ? 0 : 3;
    return (blockedBy & nodeSetOf([node], nodes)) === 0 ? 2 : 1;
  };
  return nodes.toSorted((one, other) => rankOf(one) - rankOf(other));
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
