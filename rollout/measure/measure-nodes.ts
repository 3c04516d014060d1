import { UsageError } from '#foundation';
import { type PlannedTest, traitsOf } from '#harness/plan';
import {
  crashTolerance,
  nodeNames,
  type QuorumModel,
  type QuorumPath,
  type QuorumSystem,
  systemJson,
  usesFastRounds,
  withoutFast,
} from '#quorums';
import { contradictionText } from './contradiction-text.ts';
import { crashesOf, crashFigures, type NodeHabits } from './crash-figures.ts';
import { type CrashSearch, crashTrials } from './crash-trials.ts';
import { type ClustersRequest, FreshClusters } from './fresh-clusters.ts';
import { type AvailabilityRow, type MeasureResults, outcomeOf, withoutViolations } from './measure-results.ts';
import { claimedPhases, neededPhases } from './needed-phases.ts';
import { hiddenFastRow } from './observe-fast.ts';
import type { ObservedRow } from './observe-paths.ts';
import { separatesPhases } from './observe-phases.ts';

/** `system`: the quorums of `test`. */
type CrashMeasurement = ClustersRequest &
  Readonly<{
    system: QuorumSystem;
    /** The rows of an earlier measurement. The crash trials of a path are not repeated if they all agreed. */
    earlierRows?: readonly AvailabilityRow[];
    /** Whether only the figures matter, so that no long outage is watched (default: false). */
    isBrief?: boolean;
  }>;

type NodesMeasurement = CrashMeasurement &
  Readonly<{
    /** What the system states (default: nothing). */
    model?: QuorumModel;
    /** Plans the same run with other quorums, or throws a `UsageError`. */
    testWith: (quorums: QuorumSystem) => PlannedTest;
    /** The row of an earlier measurement to which the fast path was hidden. */
    hiddenFast?: ObservedRow | undefined;
  }>;

type MeasuredPaths = Pick<MeasureResults, 'rows' | 'phases'> & Partial<Pick<MeasureResults, 'notes'>>;

type Observe = FreshClusters['observe'];

/** Measures from outside whether nodes use their quorums, and which of them an operation needs. @throws UsageError */
export async function measureNodes(request: NodesMeasurement): Promise<MeasureResults> {
  const { test, system, environment, model: { settable = 'sizes' } = {} } = request;
  const { hasLeader } = request.traits;
  const clusters = new FreshClusters(request);
  // With a leader, the paths of the two phases leave the same nodes, and watch the long outages.
  const ofTrials = { ...request, isBrief: hasLeader && settable === 'sizes' };
  // The main figure comes first, in case the time runs out. A new leader needs both phases, whatever other writes need.
  const crashed = await trialsOn(clusters, ofTrials, { path: 'leaderCrashed', hasLeader, needs: 'phase2', before: [] });
  const hasWorked = crashed.length === 0 || crashed.some(({ killed }) => killed !== null);
  const isFragile = stopsAtOneCrash(crashed, system);
  const measure = settable === 'sizes' ? measurePaths : measureWeights;
  const paths: MeasuredPaths =
    hasWorked && !isFragile ? await measure(request, clusters.observe.bind(clusters)) : { rows: [] };
  const { phases, notes = [] } = paths;
  const habits = { hasLeader, needs: phases?.needs ?? null };
  const rows = [...paths.rows, ...crashed];
  // The only proposer cannot be replaced. But if it repeats phase 1, it needs the same quorums as a new one.
  if (crashed.length === 0 && habits.needs !== 'phase2')
    rows.push(...(await trialsOn(clusters, ofTrials, { ...habits, path: 'leaderCrashed', before: rows })));
  if (hasWorked) rows.push(...(await trialsOn(clusters, ofTrials, { ...habits, path: 'leaderAlive', before: rows })));
  return {
    version: 1,
    system: systemJson(system),
    environment: environment.name,
    seed: test.plan.seed,
    outcome: outcomeOf(rows),
    rows,
    zones: null,
    directories: clusters.directories,
    ...(phases !== undefined && { phases }),
    crashes: crashFigures(system, habits, rows),
    contradictions: rows.filter(({ agrees }) => agrees === false).map((row) => contradictionText(row, system)),
    notes: [
      ...(clusters.quietMs > 0 ? [quietNote(clusters.quietMs)] : []),
      ...(hasLeader ? [] : [leaderlessNote]),
      ...(isFragile ? [fragileNote] : notes),
    ],
  };
}

/** Finds the crashes that writes survive, with a crashed leader and with a living one. */
export async function measureCrashes(
  request: CrashMeasurement,
  habits: NodeHabits,
): Promise<readonly AvailabilityRow[]> {
  const clusters = new FreshClusters(request);
  // Elections come first, because they show how long the nodes may take.
  const crashed = await trialsOn(clusters, request, { ...habits, path: 'leaderCrashed', before: [] });
  return [...crashed, ...(await trialsOn(clusters, request, { ...habits, path: 'leaderAlive', before: crashed }))];
}

/** Whether one crash has stopped the writes, against the promise of the quorums. Pure. */
export function stopsAtOneCrash(rows: readonly AvailabilityRow[], system: QuorumSystem): boolean {
  return rows.some((row) => row.agrees === false && row.hasProgress === false && crashesOf(row, system) === 1);
}

async function trialsOn(
  clusters: FreshClusters,
  { system, earlierRows = [], isBrief = false }: CrashMeasurement,
  search: Omit<CrashSearch, 'system'>,
): Promise<readonly AvailabilityRow[]> {
  const earlier = earlierRows.filter(({ path }) => path === search.path);
  if (outcomeOf(withoutViolations(earlier)) === 'agrees') return earlier;
  return crashTrials({ ...search, system }, (trial) =>
    clusters.observe({ ...trial, isBrief, quorums: systemJson(system) }),
  );
}

/** For software with one quorum for both phases, the crash trials show everything but a smallest quorum of unequal nodes. */
async function measureWeights({ system }: NodesMeasurement, observe: Observe): Promise<MeasuredPaths> {
  if (system.kind === 'cardinality') return { rows: [] };
  const survives = crashTolerance(system).classic?.survived ?? 0;
  const observed = await observe({ quorums: systemJson(system), path: 'classic' });
  return { rows: observed.map((row) => ({ path: 'classic', survives, ...row })) };
}

/** Measures the quorum of each phase by itself. */
async function measurePaths(request: NodesMeasurement, observe: Observe): Promise<MeasuredPaths> {
  const { test, testWith, system, environment } = request;
  const { hasLeader, logsVotes } = request.traits;
  const quorums = systemJson(system);
  const tolerance = crashTolerance(system);
  const survivesOf = (path: QuorumPath): number => tolerance[path]?.survived ?? 0;
  const rowsOf = (path: QuorumPath, observed: readonly ObservedRow[], survives = survivesOf(path)) =>
    observed.map((row): AvailabilityRow => ({ path, survives, ...row }));
  const rows: AvailabilityRow[] = [];
  const hiddenFast = request.hiddenFast ?? hiddenFastRow(logsVotes, traitsOf(environment.name).isVirtual);
  for (const predicted of usesFastRounds(system) ? (['progress', 'no progress'] as const) : []) {
    if (rows.some(({ isHidden }) => isHidden === true)) break;
    rows.push(...rowsOf('fast', hiddenFast ? [hiddenFast] : await observe({ quorums, path: 'fast', predicted })));
  }
  // A leader cannot leave a fast round with only a classic quorum. Nodes that report their rounds also run without fast ones.
  const classic =
    usesFastRounds(system) && test.plan.offer?.can.includes('rounds') === true ? withoutFast(system) : null;
  const { writes, needsBoth, seen } = await observeWrites(classic ?? system, hasLeader, (observation) =>
    observe(observation, classic === null ? test : testWith(classic)),
  );
  const keepsPhase1 = needsBoth || usesFastRounds(classic ?? system);
  rows.push(
    ...rowsOf('classic', writes, Math.min(survivesOf('classic'), keepsPhase1 ? survivesOf('leaderChange') : Infinity)),
  );
  // Without a leader, phase 1 shows only in writes. Those with both phases have shown it already.
  const showsPhase1 = hasLeader || (separatesPhases(system) && !needsBoth);
  if (showsPhase1) rows.push(...rowsOf('leaderChange', await observe({ quorums, path: 'leaderChange' })));
  const outcome = outcomeOf(rows.filter(({ isHidden }) => isHidden !== true));
  const isOpen = !separatesPhases(system) && (!hasLeader || claimedPhases(seen)?.isForEach === true);
  const probed = isOpen && outcome === 'agrees' ? await probePhases(request, observe) : [];
  rows.push(
    ...rowsOf(
      'classic',
      probed.filter(({ isViolation }) => isViolation === true),
    ),
  );
  return {
    rows,
    ...(outcome !== 'contradicted' && { phases: neededPhases([...probed, ...seen]) }),
    notes: [
      ...(showsPhase1 ? [] : [needsBoth ? hiddenNotes.classic : hiddenNotes.phase1]),
      ...(usesFastRounds(system) ? [classicNotes[classic === null ? 'withFast' : 'withoutFast'], collisionNote] : []),
    ],
  };
}

const quietNote = (quietMs: number): string =>
  `A cluster failed before any kill, so later ones got no request in their first ${quietMs / 1000} s.`;
const fragileNote = 'One crash stops the writes, so the quorums of the single phases were not measured.';
const classicNotes = {
  withFast: 'The classic path kept a phase-1 quorum too, because a leader needs one to leave a fast round.',
  withoutFast: 'The classic path was measured without fast rounds, so writes may survive fewer crashes than it does.',
} as const;
const collisionNote =
  'Writes came to all living nodes at the same moments. The worst collision was not staged: that needs control over single messages.';
const leaderlessNote =
  'The definition has no "leader", so one living node stood in for it, and the nodes crashed in turns.';
const hiddenNotes = {
  classic: 'The classic quorum was not measured, because writes stop before it is lost.',
  phase1: 'A smaller phase-1 quorum would not have shown, because writes need at least as many nodes for their votes.',
} as const;

/** `writes`: the rows of the path of writes. `needsBoth`: they are those of both phases. `seen`: the rows that tell the phases. */
type ObservedWrites = Readonly<{ writes: readonly ObservedRow[]; needsBoth: boolean; seen: readonly ObservedRow[] }>;

/** Tries the likelier case first: with a leader a write needs only a classic quorum, and without one it needs both. */
async function observeWrites(system: QuorumSystem, hasLeader: boolean, observe: Observe): Promise<ObservedWrites> {
  const quorums = systemJson(system);
  const tryBoth = async (): Promise<ObservedWrites> => {
    const seen = separatesPhases(system) ? await observe({ quorums, path: 'bothPhases' }) : [];
    const fits = seen.length > 1 && seen.every(({ agrees }) => agrees === true) && neededPhases(seen).needs !== null;
    return { writes: seen, needsBoth: fits, seen };
  };
  const isFinal = ({ writes, needsBoth }: ObservedWrites): boolean =>
    needsBoth || writes.some(({ isViolation }) => isViolation === true);
  const first = hasLeader ? null : await tryBoth();
  if (first !== null && isFinal(first)) return first;
  const writes = await observe({ quorums, path: 'classic' });
  const hasStopped = writes[0]?.agrees === false && writes[0].isViolation !== true;
  const second = hasLeader && (hasStopped || claimedPhases(writes)?.isForEach === true) ? await tryBoth() : null;
  if (second !== null && isFinal(second)) return second;
  const ofBoth = (first ?? second)?.seen ?? [];
  // Nodes that need both phases at first, and only one after a long outage, fit neither case.
  const isLate = hasStopped && ofBoth.some(({ late }) => late !== undefined);
  return { writes: isLate ? ofBoth : writes, needsBoth: false, seen: [...ofBoth, ...writes] };
}

/**
 * With these quorums, a classic one always has a phase-1 quorum too. So the nodes get others, in which phase 1 needs all of them. Writes
 * that go on then count only if a new proposer does stop, because the nodes may have ignored the quorums.
 */
async function probePhases({ system, testWith }: NodesMeasurement, observe: Observe): Promise<readonly ObservedRow[]> {
  const nodes = nodeNames(system).length;
  const probe = {
    kind: 'cardinality',
    nodes,
    phase1: nodes,
    classic: 1,
    fast: usesFastRounds(system) ? nodes : null,
  } as const;
  if (system.kind !== 'cardinality' || !separatesPhases(probe)) return [];
  let test: PlannedTest;
  try {
    test = testWith(probe);
  } catch (error) {
    if (error instanceof UsageError) return [];
    throw error;
  }
  const quorums = systemJson(probe);
  const rows = await observe({ quorums, path: 'bothPhases', isBrief: true }, test);
  if (rows.at(-1)?.withoutPhase1?.hasStopped !== false) return rows;
  const change = await observe({ quorums, path: 'leaderChange', isBrief: true }, test);
  return change.length > 0 && change.every(({ agrees }) => agrees === true) ? rows : [];
}
