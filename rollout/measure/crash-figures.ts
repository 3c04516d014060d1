import { type CrashTolerance, crashTolerance, nodeNames, type QuorumSystem, writesSurvive } from '#quorums';
import type { NeededPhases } from '#quorums/report';
import type { AvailabilityRow } from './measure-results.ts';

/** What may survive crashes, in the order of the tables. */
export const figureWords = {
  writes: 'writes, whichever nodes crash',
  leaderAlive: 'writes if the leader lives',
  fast: 'fast path, without collisions',
  leaderChange: 'leader change',
} as const;

export type FigureName = keyof typeof figureWords;

/** Numbers of survived crashes. `promised` is calculated from the quorums. `measured` null: it was not measured. */
export type CrashFigure = Readonly<{ promised: number; measured: number | null }>;

/** A figure is absent if these nodes or quorums do not have it, or if it is too expensive to calculate. */
export type CrashFigures = Readonly<Partial<Record<FigureName, CrashFigure>>>;

/** `needs` null: it is not known. */
export type NodeHabits = Readonly<{ hasLeader: boolean; needs: NeededPhases | null }>;

/** The crashes that the quorums promise to survive, and those that `rows` show. Pure. */
export function crashFigures(system: QuorumSystem, habits: NodeHabits, rows: readonly AvailabilityRow[]): CrashFigures {
  const { hasLeader, needs } = habits;
  const repeatsPhase1 = needs === null ? !hasLeader : needs !== 'phase2';
  const writes = writesSurvive(system, { repeatsPhase1 });
  const paths = crashTolerance(system);
  const isBySize = system.kind === 'cardinality';
  const seenOn = (path: AvailabilityRow['path']): number | null =>
    survivedIn(
      rows.filter((row) => row.path === path),
      system,
    );
  const isContradicted = rows.some(({ predicted, agrees }) => predicted === 'no progress' && agrees === false);
  // Trials that survive more than the worst case allows have missed that case, unless the nodes use smaller quorums.
  const unlessAbove = (seen: number | null, most: CrashTolerance | null): number | null =>
    isContradicted || (seen ?? 0) <= (most?.survived ?? Infinity) ? seen : null;
  const [ofSome, alive] = [seenOn('leaderCrashed'), seenOn('leaderAlive')];
  const crashed = hasLeader || ofSome === null || hasHitEachNode(rows, system, ofSome) ? ofSome : null;
  const hasAlive = hasLeader || !repeatsPhase1;
  const worse = crashed === null || alive === null ? null : Math.min(crashed, alive);
  const ofAny = crashed === 0 || alive === 0 ? 0 : unlessAbove(hasAlive ? worse : crashed, writes.leaderCrashed);
  // With one quorum for both phases, the writes after the crash of a leader show the change.
  const ofChange = hasOneQuorum(system) ? (unlessAbove(crashed, paths.leaderChange) ?? ofAny) : null;
  const figures = [
    ['writes', writes.leaderCrashed, ofAny],
    [
      'leaderAlive',
      hasAlive ? writes.leaderAlive : null,
      unlessAbove(alive, writes[isBySize ? 'leaderAliveRevised' : 'leaderAlive']),
    ],
    // Their rows keep a smallest quorum. That is the worst case only if all nodes count alike.
    ['fast', paths.fast, isBySize ? seenOn('fast') : null],
    ['leaderChange', hasLeader ? paths.leaderChange : null, (isBySize ? seenOn('leaderChange') : null) ?? ofChange],
  ] as const;
  return Object.fromEntries(
    figures.flatMap(([name, promise, seen]) =>
      promise === null ? [] : [[name, { promised: promise.survived, measured: seen }]],
    ),
  );
}

/** Whether writes have survived the loss of each node among so many crashes. Otherwise an unnamed leader may have been spared. */
function hasHitEachNode(rows: readonly AvailabilityRow[], system: QuorumSystem, crashes: number): boolean {
  const survived = rows.filter((row) => row.hasProgress === true && crashesOf(row, system) >= crashes);
  return crashes === 0 || nodeNames(system).every((node) => survived.some(({ killed }) => killed?.includes(node)));
}

function hasOneQuorum(system: QuorumSystem): boolean {
  if (system.kind !== 'cardinality' && system.kind !== 'weighted') return system.kind === 'groups';
  return system.phase1 === system.classic && system.fast === null;
}

/** The number of crashes with progress, if one more had none. Null: the rows do not show both. */
function survivedIn(rows: readonly AvailabilityRow[], system: QuorumSystem): number | null {
  const crashesWith = (hasProgress: boolean): readonly number[] =>
    rows.flatMap((row) => (row.hasProgress === hasProgress ? crashesOf(row, system) : []));
  const survived = Math.min(nodeNames(system).length, ...crashesWith(false)) - 1;
  if (survived === 0) return crashesWith(false).length > 0 ? 0 : null;
  return crashesWith(true).includes(survived) ? survived : null;
}

/** The number of killed acceptors. */
export function crashesOf({ killed }: Pick<AvailabilityRow, 'killed'>, system: QuorumSystem): number {
  return nodeNames(system).filter((node) => killed?.includes(node)).length;
}

/** The cells of a table with the promise and the measurement of each setting, without a heading. */
export function figureRows(...settings: readonly CrashFigures[]): readonly (readonly string[])[] {
  const cellsOf = (figure: CrashFigure | undefined): readonly string[] =>
    figure === undefined ? ['-', '-'] : [String(figure.promised), String(figure.measured ?? 'not measured')];
  return figureNames(...settings).map((name) => [figureWords[name], ...settings.flatMap((one) => cellsOf(one[name]))]);
}

/** The figures that one of the settings has. */
export function figureNames(...settings: readonly CrashFigures[]): readonly FigureName[] {
  const names = ['writes', 'leaderAlive', 'fast', 'leaderChange'] as const;
  return names.filter((name) => settings.some((one) => name in one));
}
