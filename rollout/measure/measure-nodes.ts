import type { DefinedRunPlan } from '#definitions';
import { UsageError } from '#foundation';
import { type PlannedTest, traitsOf } from '#harness/plan';
import { maskData, openRun, readJson } from '#harness/run';
import { isSupervised, superviseRun } from '#harness/runner';
import type { Environment } from '#interfaces';
import {
  crashTolerance,
  nodeNames,
  type QuorumPath,
  type QuorumSystem,
  systemJson,
  usesFastRounds,
  writesSurvive,
} from '#quorums';
import { contradictionText } from './contradiction-text.ts';
import { crashesOf, crashFigures, type NodeHabits } from './crash-figures.ts';
import { isSettled } from './is-settled.ts';
import { type AvailabilityRow, isWritePath, type MeasureResults, outcomeOf, pathWords } from './measure-results.ts';
import { claimedPhases, neededPhases } from './needed-phases.ts';
import { type Observation, type ObservationPlan, observeCluster, rowsFile, unmeasured } from './observe-cluster.ts';
import { hiddenFastRow } from './observe-fast.ts';
import type { ObservedRow } from './observe-paths.ts';
import { separatesPhases } from './observe-phases.ts';

/**
 * `test`: a planned run of a definition, with the quorums `system`. Its faults and its time limit are not used. `testWith` plans the
 * same run with other quorums, or throws a `UsageError`.
 */
type NodesMeasurement = MeasurementContext &
  Readonly<{
    test: PlannedTest;
    system: QuorumSystem;
    environment: Environment;
    testWith: (quorums: QuorumSystem) => PlannedTest;
    /** The row of an earlier measurement to which the fast path was hidden. */
    hiddenFast?: ObservedRow | undefined;
    /** The rows of an earlier measurement. Its crash trials are not repeated if they all agreed. */
    earlierRows?: readonly AvailabilityRow[];
  }>;

/** Where a measurement stores its runs and reports its progress. */
export type MeasurementContext = Readonly<{
  storeDirectory: string;
  /** For the names of directories, for example `20261122T014915`. */
  startedAt: string;
  signal: AbortSignal;
  say: (line: string) => void;
}>;

const attemptsMax = 2;

/** Measures from outside whether the nodes of a definition use their quorums, and which of them an operation needs. @throws UsageError */
export async function measureNodes(request: NodesMeasurement): Promise<MeasureResults> {
  const { test, system, environment } = request;
  const { hasLeader, claims } = (test.plan as DefinedRunPlan).system;
  const directories: string[] = [];
  const quorums = systemJson(system);
  const observe: Observe = (observation, other) => withAttempts({ ...request, ...other }, observation, directories);
  const tolerance = crashTolerance(system);
  const survivesOf = (path: QuorumPath): number => tolerance[path]?.survived ?? 0;
  const rowsOf = (path: QuorumPath, observed: readonly ObservedRow[], survives = survivesOf(path)) =>
    observed.map((row): AvailabilityRow => ({ path, survives, ...row }));
  const rows: AvailabilityRow[] = [];
  const hiddenFast = request.hiddenFast ?? hiddenFastRow(claims !== undefined, traitsOf(environment.name).isVirtual);
  for (const predicted of usesFastRounds(system) ? (['progress', 'no progress'] as const) : []) {
    if (rows.some(({ isHidden }) => isHidden === true)) break;
    rows.push(...rowsOf('fast', hiddenFast ? [hiddenFast] : await observe({ quorums, path: 'fast', predicted })));
  }
  const { writes, needsBoth, seen } = await observeWrites(system, hasLeader, observe);
  const keepsPhase1 = needsBoth || usesFastRounds(system);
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
  const phases = neededPhases([...probed, ...seen]);
  const habits = { hasLeader, needs: outcome === 'contradicted' ? null : phases.needs };
  const hasWorked = rows.some(({ killed }) => killed !== null) && !rows.some(({ isViolation }) => isViolation === true);
  if (hasWorked) rows.push(...(await measureCrashes(request, habits, directories)));
  return {
    version: 1,
    system: quorums,
    environment: environment.name,
    seed: test.plan.seed,
    outcome: outcomeOf(rows),
    rows,
    zones: null,
    directories,
    ...(outcome !== 'contradicted' && { phases }),
    crashes: crashFigures(system, habits, rows),
    contradictions: rows.filter(({ agrees }) => agrees === false).map((row) => contradictionText(row, system)),
    notes: [
      ...(hasLeader ? [] : [leaderlessNote]),
      ...(showsPhase1 ? [] : [needsBoth ? hiddenNotes.classic : hiddenNotes.phase1]),
      ...(usesFastRounds(system) ? fastNotes : []),
    ],
  };
}

/** Tries each number of crashes, with a living leader and with a crashed one. `directories` gets those of the clusters. */
export async function measureCrashes(
  request: Omit<NodesMeasurement, 'testWith'>,
  { hasLeader, needs }: NodeHabits,
  directories: string[] = [],
): Promise<readonly AvailabilityRow[]> {
  const { system, earlierRows = [] } = request;
  const earlier = earlierRows.filter(({ path }) => isWritePath(path));
  if (outcomeOf(earlier) === 'agrees') return earlier;
  const repeatsPhase1 = needs !== 'phase2';
  const promised = writesSurvive(system, { repeatsPhase1: needs === null ? !hasLeader : repeatsPhase1 });
  const rows: AvailabilityRow[] = [];
  // Elections come first, because they show how long the nodes may take. A proposer that repeats phase 1 is no leader.
  for (const path of hasLeader || !repeatsPhase1 ? writePaths : writePaths.slice(0, 1)) {
    for (let crashes = 1; crashes < nodeNames(system).length; ) {
      const slowestMs = Math.max(0, ...rows.map(({ resumedAfterMs = 0 }) => resumedAfterMs));
      const trial = { quorums: systemJson(system), path, crashes, hasLeader, repeatsPhase1, slowestMs };
      const observed = await withAttempts(request, trial, directories);
      rows.push(...observed.map((row) => ({ path, survives: promised[path]?.survived ?? 0, ...row })));
      const last = observed.at(-1);
      if (last === undefined || observed.some(({ agrees }) => agrees !== true)) break;
      crashes = crashesOf(last, system) + 1;
    }
  }
  return rows;
}

const writePaths = ['leaderCrashed', 'leaderAlive'] as const;

const fastNotes = [
  'The classic path kept a phase-1 quorum too, because a leader needs one to leave a fast round.',
  'Writes came to all living nodes at the same moments. The worst collision was not staged: that needs control over single messages.',
];
const leaderlessNote = 'The definition has no "leader", so all operations went to one living node, as their proposer.';
const hiddenNotes = {
  classic: 'The classic quorum was not measured, because writes stop before it is lost.',
  phase1: 'A smaller phase-1 quorum would not have shown, because writes need at least as many nodes for their votes.',
} as const;

/** `other`: a test with other quorums. */
type Observe = (observation: Observation, other?: Pick<NodesMeasurement, 'test'>) => Promise<readonly ObservedRow[]>;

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
  return { writes, needsBoth: false, seen: [...((first ?? second)?.seen ?? []), ...writes] };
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
  const rows = await observe({ quorums, path: 'bothPhases' }, { test });
  if (rows.at(-1)?.withoutPhase1?.hasStopped !== false) return rows;
  const change = await observe({ quorums, path: 'leaderChange' }, { test });
  return change.length > 0 && change.every(({ agrees }) => agrees === true) ? rows : [];
}

async function withAttempts(
  request: Omit<NodesMeasurement, 'testWith'>,
  observation: Observation,
  directories: string[],
): Promise<readonly ObservedRow[]> {
  const { test, signal, say } = request;
  const { path } = observation;
  const name = path === 'bothPhases' ? 'both phases' : pathWords[path];
  const down = 'crashes' in observation ? `, ${observation.crashes} down` : '';
  const isExact = 'crashes' in observation && traitsOf(request.environment.name).isVirtual;
  let observed: readonly ObservedRow[] = [unmeasured('interrupted')];
  for (let attempt = 1; attempt <= attemptsMax && !signal.aborted; attempt += 1) {
    say(`${name}${down}${attempt === 1 ? '' : ', second attempt'}`);
    observed = await onNewCluster(request, { observation, seed: test.plan.seed + attempt - 1 }, directories);
    if (isSettled(observed, { isExact })) break;
  }
  return observed;
}

async function onNewCluster(
  { test, environment, storeDirectory, startedAt, signal: stop }: Omit<NodesMeasurement, 'testWith'>,
  changes: Pick<ObservationPlan, 'observation' | 'seed'>,
  directories: string[],
): Promise<readonly ObservedRow[]> {
  const never = new AbortController().signal;
  await environment.reach?.(test.system, never); // before the run has a directory
  const plan: ObservationPlan = { ...test.plan, ...changes, scenario: 'availability' };
  const run = openRun({ storeDirectory, plan, startedAt });
  directories.push(run.files.directory);
  const execution = { ...test, plan, environment, stop, abandon: never, observe: () => {} };
  await (isSupervised(test)
    ? superviseRun(run, execution)
    : observeCluster(run, execution).finally(() => maskData(run.files.directory, test.system.secrets)));
  return readJson(rowsFile(run)) as readonly ObservedRow[];
}
