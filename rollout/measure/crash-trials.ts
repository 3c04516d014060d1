import { nodeNames, type QuorumSystem, usesFastRounds, writesSurvive } from '#quorums';
import { crashesOf, type NodeHabits } from './crash-figures.ts';
import { type AvailabilityRow, type WritePath, withoutViolations } from './measure-results.ts';
import type { CrashTrial } from './observe-crashes.ts';
import type { ObservedRow } from './observe-paths.ts';

/** `before`: the rows of earlier trials, which show how long the nodes may take. */
export type CrashSearch = NodeHabits &
  Readonly<{ system: QuorumSystem; path: WritePath; before: readonly AvailabilityRow[] }>;

/** Tries numbers of crashes until writes survive one number and not the next. `observe` makes a trial on a new cluster. */
export async function crashTrials(
  { system, path, before, hasLeader, needs }: CrashSearch,
  observe: (trial: CrashTrial) => Promise<readonly ObservedRow[]>,
): Promise<readonly AvailabilityRow[]> {
  const repeatsPhase1 = needs !== 'phase2';
  // A proposer that repeats phase 1 is no leader.
  if (path === 'leaderAlive' && !hasLeader && repeatsPhase1) return [];
  const promised = writesSurvive(system, { repeatsPhase1: needs === null ? !hasLeader : repeatsPhase1 });
  const survives = promised[path]?.survived ?? 0;
  const nodes = nodeNames(system).length;
  const rows: AvailabilityRow[] = [];
  const isSurvived = async (crashes: number): Promise<boolean | undefined> => {
    // The nodes may have a leader that their definition does not name. So each node has to be among the victims once.
    const turns = hasLeader || path === 'leaderAlive' ? 1 : Math.ceil(nodes / crashes);
    for (let turn = 0; turn < turns; turn += 1) {
      const slowestMs = Math.max(0, ...[...before, ...rows].map(({ resumedAfterMs = 0 }) => resumedAfterMs));
      const observed = await observe({ path, crashes, turn, hasLeader, repeatsPhase1, slowestMs });
      rows.push(...observed.map((row) => ({ path, survives, ...row })));
      const hasProgress = withoutViolations(observed)[0]?.hasProgress;
      if (hasProgress !== true) return hasProgress;
    }
    return true;
  };
  const isOpen = (crashes: number): boolean =>
    crashes > 0 &&
    crashes < nodes &&
    !rows.some((row) => row.hasProgress === false && crashesOf(row, system) <= crashes);
  // Nodes may stay in their fast round after one crash and leave it after two, so there the smaller number can be the harder one.
  let crashes = usesFastRounds(system) ? 1 : Math.max(1, survives);
  for (const tried = new Set<number>(); isOpen(crashes) && !tried.has(crashes); ) {
    tried.add(crashes);
    const hasSurvived = await isSurvived(crashes);
    if (hasSurvived !== undefined) crashes += hasSurvived ? 1 : -1;
  }
  return rows;
}
