import { join } from 'node:path';
import { OperatingError } from '#foundation';
import type { PlannedTest } from '#harness/plan';
import { openRun, workloadOfRun, writeJson } from '#harness/run';
import { SteadyLoad } from '#harness/trial';
import type { Cluster, Environment } from '#ports';
import { crashTolerance, type QuorumPath, type QuorumSystem, systemJson, usesFastRounds } from '#quorums';
import { type AvailabilityRow, type MeasureResults, outcomeOf, pathWords } from './measure-results.ts';
import { observeFast } from './observe-fast.ts';
import { type ObservedRow, observeClassic, observeLeaderChange } from './observe-paths.ts';
import { ObservedCluster } from './observed-cluster.ts';

/** `test`: a planned run of a definition, with the quorums `system`. Its faults and its time limit are not used. */
export type NodesMeasurement = Readonly<{
  test: PlannedTest;
  system: QuorumSystem;
  environment: Environment;
  storeDirectory: string;
  /** For the names of directories, for example `20261122T014915`. */
  startedAt: string;
  signal: AbortSignal;
  say: (line: string) => void;
}>;

type Observation = (observed: ObservedCluster, cluster: Cluster, load: SteadyLoad) => Promise<readonly ObservedRow[]>;

/** Progress that is missing is sought again on a new cluster, because a leader can lose its leadership on a busy machine. */
const attemptsMax = 2;

/** Measures from outside whether the nodes of a definition use their quorums. Each path gets new clusters. @throws UsageError */
export async function measureNodes(request: NodesMeasurement): Promise<MeasureResults> {
  const { test, system, environment, signal, say } = request;
  const tolerance = crashTolerance(system);
  const directories: string[] = [];
  const rows: AvailabilityRow[] = [];
  for (const [path, observe] of observationsOf(request)) {
    let observed = [unmeasured('interrupted')];
    for (let attempt = 1; attempt <= attemptsMax && !signal.aborted; attempt += 1) {
      say(`${pathWords[path]}${attempt === 1 ? '' : ', second attempt'}`);
      observed = [...(await onNewCluster(request, observe, directories))];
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

function observationsOf({ test, system, signal }: NodesMeasurement): readonly (readonly [QuorumPath, Observation])[] {
  const predictions = usesFastRounds(system) ? (['progress', 'no progress'] as const) : [];
  return [
    ...predictions.map((predicted): readonly [QuorumPath, Observation] => [
      'fast',
      (observed, cluster, load) =>
        observeFast({ system, predicted, profile: test.profile, observed, cluster, load, signal }),
    ]),
    ['classic', (observed) => observeClassic(system, observed)],
    ['leaderChange', (observed) => observeLeaderChange(system, observed)],
  ];
}

async function onNewCluster(
  { test: { plan, system, profile }, environment, storeDirectory, startedAt, signal }: NodesMeasurement,
  observe: Observation,
  directories: string[],
): Promise<readonly ObservedRow[]> {
  const workload = await workloadOfRun(plan, profile);
  await environment.reach?.(system, new AbortController().signal); // before the run has a directory
  const run = openRun({ storeDirectory, plan: { ...plan, scenario: 'availability' }, startedAt });
  const { directory } = run.files;
  directories.push(directory);
  let rows: readonly ObservedRow[];
  try {
    await using cluster = await environment.start(system, { runId: run.id, directory, seed: plan.seed }, signal);
    await using load = new SteadyLoad(plan, workload, cluster);
    rows = await observe(new ObservedCluster(cluster, load, signal), cluster, load);
  } catch (error) {
    if (signal.aborted) rows = [unmeasured('interrupted')];
    else if (!(error instanceof OperatingError)) throw error;
    else rows = [unmeasured(error.code === 'NODE_EXITED' ? `${error.message}; see ${directory}` : error.message)];
  }
  writeJson(join(directory, 'availability.json'), rows);
  return rows;
}

function unmeasured(why: string): ObservedRow {
  return { killed: null, predicted: 'progress', measured: why, agrees: null };
}
