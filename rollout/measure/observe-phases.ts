import { nodeNames, type QuorumSystem } from '#quorums';
import { holds, type ObservedRow, patience, rowOf, smallest, watchedRow } from './observe-paths.ts';
import type { LastingWrites, ObservedCluster } from './observed-cluster.ts';

/** Enough to bring a proposer into its steady state, and to show its habits in the claims. */
const firstWrites = 10;

/**
 * Tests whether writes need both phases. It keeps a smallest set of nodes with both quorums, and then takes the phase-1 quorum away while a
 * classic one remains. The prediction is that writes stop: at once, or when the prepared instances are used up.
 */
export async function observeBothPhases(
  system: QuorumSystem,
  cluster: ObservedCluster,
): Promise<readonly ObservedRow[]> {
  const proposer = await cluster.settledLeader(patience.progressMs);
  await cluster.keepOnly(smallest(system, ['classic', 'leaderChange'], cluster.alive, proposer));
  const survived = await cluster.writes(patience.progressMs, firstWrites);
  const first = rowOf(cluster, 'progress', survived);
  const [living, otherwise] = [cluster.alive, cluster.alive.toReversed()].map((order) =>
    withoutPhase1(system, order, proposer),
  );
  if (survived.isSeen !== true || !living || !otherwise) return [first];
  // The nodes may have a leader that their definition does not name. Its loss would stop writes too, so two different losses have to.
  if (!cluster.hasLeader && otherwise.some((node) => !living.includes(node))) {
    const paused = await cluster.whileOnlyAwake(otherwise, () => cluster.lastingWrites(patience.noProgressMs));
    if (!paused.hasStopped)
      return [first, { ...rowOf(cluster, 'no progress', paused), withoutPhase1: countOf(paused) }];
    if ((await cluster.writes(patience.progressMs, firstWrites)).isSeen !== true)
      return [first, rowOf(cluster, 'no progress', { isSeen: null, sentence: 'writes did not resume after a pause' })];
  }
  await cluster.keepOnly(living, { holdsClients: true });
  const lasted = await cluster.lastingWrites(patience.noProgressMs);
  const last = await watchedRow(cluster, lasted);
  return [
    first,
    { ...last, ...(lasted.isSeen !== null && last.late === undefined && { withoutPhase1: countOf(lasted) }) },
  ];
}

function countOf({ writes, hasStopped }: LastingWrites): NonNullable<ObservedRow['withoutPhase1']> {
  return { writes, hasStopped };
}

/** Whether some nodes with a classic quorum have neither a phase-1 nor a fast one. Only they can show which quorums an operation needs. */
export function separatesPhases(system: QuorumSystem): boolean {
  return withoutPhase1(system, nodeNames(system), null) !== null;
}

/** As many of `nodes` as possible, with `kept`, that have only a classic quorum. Null: there are none. */
function withoutPhase1(system: QuorumSystem, nodes: readonly string[], kept: string | null): readonly string[] | null {
  const isOnlyClassic = (some: readonly string[]): boolean =>
    !holds(system, 'leaderChange', some) && !holds(system, 'fast', some);
  const least = smallest(system, ['classic'], nodes, kept);
  if (!isOnlyClassic(least)) return null;
  return nodes
    .toReversed()
    .reduce(
      (living, node) => (living.includes(node) || !isOnlyClassic([...living, node]) ? living : [...living, node]),
      least,
    );
}
