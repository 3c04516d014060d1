import { OperatingError, writeJson } from '#foundation';
import { FileRecorder } from '#harness/run';
import { openRun } from '#harness/stored';
import type { Environment } from '#interfaces';
import { type AddFault, FaultActions } from '#nemesis';
import { type CrashTolerance, crashTolerance, type QuorumPath, type QuorumSystem, withoutFast } from '#quorums';
import { type MeasurementContext } from '#rollout';
import { paxosSystem } from '../paxos-system.ts';
import { preparePaxosRun } from '../plan/prepare-paxos-run.ts';
import { type KillPlan, killPlan } from './kill-plan.ts';
import { measurePath, type PathResults } from './measure-path.ts';

export type Predictions = Readonly<Record<QuorumPath, CrashTolerance | null>>;

export type AvailabilityRequest = MeasurementContext &
  Readonly<{
    system: QuorumSystem;
    environment: Environment;
    seed: number;
    /** The predictions to compare with (default: computed from the quorums). */
    predictions?: Predictions;
  }>;

/** The prediction and the measurement of a path. `results` is null when the measurement failed, for the reason `problem`. */
export type MeasuredPath = Readonly<{
  path: QuorumPath;
  survives: number;
  leader: string;
  results: PathResults | null;
  problem: string | null;
  /** Number of clusters used. */
  attempts: number;
  /** The directory of the last cluster; null if there was none. */
  directory: string | null;
}>;

const paths: readonly QuorumPath[] = ['fast', 'classic', 'leaderChange', 'collisionRecovery'];

/**
 * A path without progress is measured again on a new cluster, because a leader can lose its leadership on a busy machine.
 */
const attemptsMax = 3;

/**
 * Measures every path of a system, each on new clusters. Paths without a prediction are left out. After an abort, the remaining
 * paths are reported as interrupted. @throws UsageError for quorums that are not known to be safe
 */
export async function measureAvailability(request: AvailabilityRequest): Promise<readonly MeasuredPath[]> {
  const { system, predictions = crashTolerance(system) } = request;
  const measured: MeasuredPath[] = [];
  for (const path of paths) {
    const tolerance = predictions[path];
    if (tolerance === null) continue;
    measured.push(await measureUntilSeen(request, killPlan(system, path, tolerance), tolerance.survived));
  }
  return measured;
}

async function measureUntilSeen(request: AvailabilityRequest, plan: KillPlan, survives: number): Promise<MeasuredPath> {
  const { signal, say } = request;
  const { path, leader } = plan;
  let last: MeasuredPath = {
    path,
    survives,
    leader,
    results: null,
    problem: interrupted,
    attempts: 0,
    directory: null,
  };
  for (let attempt = 1; attempt <= attemptsMax && !signal.aborted; attempt += 1) {
    say(`${path}, ${leader} leading${attempt === 1 ? '' : `, attempt ${attempt} of ${attemptsMax}`}`);
    last = { ...(await measureOnce(request, plan, survives)), attempts: attempt };
    const { results, problem } = last;
    if (results !== null && (results.survived.progresses || results.beyond.progresses)) break;
    say(`  ${problem ?? results?.survived.sentence ?? ''}`);
  }
  return last;
}

const interrupted = 'interrupted';

type OneMeasurement = Omit<MeasuredPath, 'attempts'>;

async function measureOnce(request: AvailabilityRequest, plan: KillPlan, survives: number): Promise<OneMeasurement> {
  const { system, environment, seed, storeDirectory, startedAt, signal } = request;
  const { path, leader } = plan;
  const runSystem = systemFor(path, system);
  const runPlan = preparePaxosRun('register', {
    environment: environment.name,
    seed: String(seed),
    quorums: runSystem,
    nemesis: 'none',
  });
  const run = openRun({ storeDirectory, plan: { ...runPlan, scenario: 'availability' }, startedAt });
  const { directory } = run.files;
  const place = { runId: run.id, directory, seed, steered: true };
  const reported = { path, survives, leader, directory };
  let result: OneMeasurement;
  try {
    await using cluster = await environment.start(paxosSystem(runPlan, { roundsBy: 'request' }), place, signal);
    // Its history has only the faults, so the lag of the recorder does not matter.
    using recorder = new FileRecorder(run.files.history, cluster.clock, () => undefined, true);
    const addFault: AddFault = (fault) => new FaultActions({ cluster, recorder, signal }).add('measure', fault);
    const results = await measurePath({ system: runSystem, plan, cluster, addFault, signal });
    result = { ...reported, results, problem: null };
  } catch (error) {
    if (!signal.aborted && !(error instanceof OperatingError)) throw error;
    const problem = signal.aborted || !(error instanceof Error) ? interrupted : error.message;
    result = { ...reported, results: null, problem };
  }
  writeJson(`${directory}/availability.json`, result);
  return result;
}

/** The classic path is measured without fast rounds, because leaving a fast round needs a phase-1 quorum. */
function systemFor(path: QuorumPath, system: QuorumSystem): QuorumSystem {
  return path === 'classic' ? withoutFast(system) : system;
}
