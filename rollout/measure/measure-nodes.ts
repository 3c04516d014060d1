import type { PlannedTest } from '#harness/plan';
import { openRun, readJson } from '#harness/run';
import { isSupervised, superviseRun } from '#harness/runner';
import type { Environment } from '#interfaces';
import { crashTolerance, type QuorumSystem, systemJson, usesFastRounds } from '#quorums';
import { type AvailabilityRow, type MeasureResults, outcomeOf, pathWords } from './measure-results.ts';
import { type Observation, type ObservationPlan, observeCluster, rowsFile, unmeasured } from './observe-cluster.ts';
import type { ObservedRow } from './observe-paths.ts';

/** `test`: a planned run of a definition, with the quorums `system`. Its faults and its time limit are not used. */
type NodesMeasurement = MeasurementPlace &
  Readonly<{ test: PlannedTest; system: QuorumSystem; environment: Environment }>;

/** Where a measurement stores its runs and reports its progress. */
export type MeasurementPlace = Readonly<{
  storeDirectory: string;
  /** For the names of directories, for example `20261122T014915`. */
  startedAt: string;
  signal: AbortSignal;
  say: (line: string) => void;
}>;

/** Progress that is missing is sought again on a new cluster, because a leader can lose its leadership on a busy machine. */
const attemptsMax = 2;

/** Measures from outside whether the nodes of a definition use their quorums. Each path gets new clusters. @throws UsageError */
export async function measureNodes(request: NodesMeasurement): Promise<MeasureResults> {
  const { test, system, environment, signal, say } = request;
  const tolerance = crashTolerance(system);
  const directories: string[] = [];
  const rows: AvailabilityRow[] = [];
  for (const observation of observationsOf(system)) {
    const { path } = observation;
    let observed = [unmeasured('interrupted')];
    for (let attempt = 1; attempt <= attemptsMax && !signal.aborted; attempt += 1) {
      say(`${pathWords[path]}${attempt === 1 ? '' : ', second attempt'}`);
      observed = [...(await onNewCluster(request, { observation, seed: test.plan.seed + attempt - 1 }, directories))];
      if (observed.some(({ isViolation }) => isViolation === true)) break;
      if (observed.every(({ agrees, predicted }) => agrees === true || (agrees === false && predicted !== 'progress')))
        break;
    }
    const survives = tolerance[path]?.survived ?? 0;
    rows.push(...observed.map((row) => ({ path, survives, ...row })));
  }
  return {
    version: 1,
    system: systemJson(system),
    environment: environment.name,
    seed: test.plan.seed,
    outcome: outcomeOf(rows),
    rows,
    zones: null,
    directories,
    notes: usesFastRounds(system) ? fastNotes : [],
  };
}

const fastNotes = [
  'The classic path kept a phase-1 quorum too, because a leader needs one to leave a fast round.',
  'Collision recovery was not measured: that needs control over single messages.',
];

function observationsOf(system: QuorumSystem): readonly Observation[] {
  const quorums = systemJson(system);
  const predictions = usesFastRounds(system) ? (['progress', 'no progress'] as const) : [];
  return [
    ...predictions.map((predicted): Observation => ({ quorums, path: 'fast', predicted })),
    { quorums, path: 'classic' },
    { quorums, path: 'leaderChange' },
  ];
}

async function onNewCluster(
  { test, environment, storeDirectory, startedAt, signal: stop }: NodesMeasurement,
  changes: Pick<ObservationPlan, 'observation' | 'seed'>,
  directories: string[],
): Promise<readonly ObservedRow[]> {
  const never = new AbortController().signal;
  await environment.reach?.(test.system, never); // before the run has a directory
  const plan: ObservationPlan = { ...test.plan, ...changes, scenario: 'availability' };
  const run = openRun({ storeDirectory, plan, startedAt });
  directories.push(run.files.directory);
  const execution = { ...test, plan, environment, stop, abandon: never, observe: () => {} };
  await (isSupervised(test) ? superviseRun(run, execution) : observeCluster(run, execution));
  return readJson(rowsFile(run)) as readonly ObservedRow[];
}
