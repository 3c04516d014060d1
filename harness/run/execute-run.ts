import { existsSync, rmSync } from 'node:fs';
import { NoRoute, OperatingError, timeStamp, UsageError, WorkerLost } from '#foundation';
import { checkedEnvironment, faultsOfPlan, isSupervised, superviseRun } from '#harness/cluster';
import { type JudgedRun, type Judgement, type JudgingLimits, judgeRun, TrueValues } from '#harness/judge';
import { type PlannedTest, traitsOf, withoutEarlyEnd } from '#harness/plan';
import {
  keepPrograms,
  openRun,
  opHider,
  type RunFiles,
  readObservations,
  readRunnerRecord,
  readSimulationRecord,
  type StoredRun,
} from '#harness/stored';
import type { BuiltImages, Environment, RunnerWatch } from '#interfaces';
import { CheckMistake } from '#workloads';
import { type RunExecution, type RunObserver, timeoutsOf } from './run-execution.ts';
import { testCluster } from './test-cluster.ts';
import { RoomWatch } from './watchers/room-watch.ts';

export type RunOptions = Readonly<{
  store: string;
  /** Ends the workload early; the run is still healed, collected and judged. */
  stop: AbortSignal;
  /** The same as `stop`, for the time limit of a job (default: there is none). */
  timeUp?: AbortSignal;
  /** Aborts the run immediately; nothing is left running. */
  abandon: AbortSignal;
  /** The time since the job got SIGTERM; null: it got none. Absent: the caller cannot tell, so each exit counts at once. */
  sinceSigtermMs?: () => number | null;
  /** Replaces the one that the plan names. */
  environment?: Environment;
  /** The images that earlier runs of the command have built (default: the run builds its own). */
  built?: BuiltImages;
  /** Gets the record of the machine's trouble, to add what only the caller sees. */
  onRunner?: (runner: RunnerWatch) => void;
  observe?: RunObserver;
  /** Whether its report is drawn too. Most experiments are removed unseen (default: true). */
  hasPages?: boolean;
}>;

export type ExecutedRun = Readonly<{ judgement: Judgement; files: RunFiles }>;

/**
 * Executes a plan and judges the run: steps 3 to 9 of "A run in ten steps" in docs/contributing/architecture.md. The cluster is always
 * removed, and the files are always kept.
 * @throws UsageError when this machine cannot run it, the definition is broken, or the store is full; OperatingError RUN_FAILED with the run directory, when the
 * harness itself failed
 */
export async function executeRun(test: PlannedTest, options: RunOptions): Promise<ExecutedRun> {
  const run = await executeOnce(test, options);
  const { verdict, facts } = run.judgement;
  if (facts.endedEarlyMs === undefined || verdict === 'invalid' || facts.isInterrupted) return run;
  // The judge has not confirmed the sign at which the run ended, so only the whole run can tell.
  rmSync(run.files.directory, { recursive: true, force: true });
  return executeOnce({ ...test, plan: withoutEarlyEnd(test.plan) }, options);
}

/** The plan notes what this machine refuses, so that the answer does not advise it. @throws UsageError if the run needs any of that */
async function onThisMachine(
  test: PlannedTest,
  options: Pick<RunOptions, 'environment'>,
): Promise<Readonly<{ test: PlannedTest; environment: Environment }>> {
  if (options.environment !== undefined) return { test, environment: options.environment };
  const { plan, profile } = test;
  const { environment, refused } = await checkedEnvironment(plan.environment, faultsOfPlan(plan), profile);
  return {
    test: { ...test, plan: { ...plan, ...(plan.offer && { offer: { ...plan.offer, refused } }) } },
    environment,
  };
}

async function executeOnce(planned: PlannedTest, options: RunOptions): Promise<ExecutedRun> {
  const { test, environment } = await onThisMachine(planned, options);
  const { plan, profile } = test;
  const { store, timeUp, abandon, observe = () => undefined } = options;
  const stop = timeUp === undefined ? options.stop : AbortSignal.any([options.stop, timeUp]);
  const { container, process: programs } = test.system;
  if (container !== undefined && (traitsOf(plan.environment).hasContainers || (isSupervised(test) && !programs)))
    observe({ kind: 'stage', stage: 'image', detail: '' });
  await environment.reach?.(test.system, AbortSignal.any([stop, abandon])); // before the run has a directory
  const source = profile.isBundled === true ? undefined : profile.source;
  const { secrets } = test.system;
  const run = openRun({ storeDirectory: store, plan, source, secrets, startedAt: timeStamp(new Date()) });
  const { files } = run;
  const truth = Object.keys(secrets ?? {}).length > 0 ? new TrueValues(files, secrets) : undefined;
  const hide = opHider(secrets);
  const observeHidden: RunObserver = (event) => {
    if (event.kind === 'op') truth?.take(event.op);
    observe(event.kind === 'op' ? { ...event, op: hide(event.op) } : event);
  };
  using room = new RoomWatch(store);
  const execution = {
    ...test,
    environment,
    stop: room.orFull(stop),
    abandon: room.orFull(abandon),
    observe: observeHidden,
    sinceSigtermMs: options.sinceSigtermMs,
    built: options.built,
    onRunner: options.onRunner,
  };
  observe({ kind: 'opened', directory: files.directory });
  try {
    const refusal = await performRun(run, execution);
    room.throwIfFull();
    if (refusal === null) observe({ kind: 'phase', phase: 'judge' });
    const limits = { timeLimitMs: timeoutsOf(execution).judgeMs, signal: abandon };
    const judged = { files, plan, profile, truth };
    const judgement = await (refusal === null ? judgeRun(judged, limits) : earlyViolation(judged, refusal, limits));
    const keepsPrograms = judgement.verdict === 'invalid' && test.simulation?.earlierFiles === undefined;
    const record = keepsPrograms ? readSimulationRecord(files) : null;
    if (record !== null) await keepPrograms(record, secrets);
    return { files, judgement };
  } catch (error) {
    room.throwIfFull(error);
    const thrown = errorForUser(error, files, stop);
    if (thrown instanceof OperatingError && readRunnerRecord(files)?.hasNodeEnded === true) thrown.hasNodeEnded = true;
    throw thrown;
  }
}

/** Calls `testCluster`, here or inside a simulation. Returns the refusal of a cluster that has failed its start or its first requests. */
async function performRun(run: StoredRun, execution: RunExecution): Promise<UsageError | null> {
  try {
    if (isSupervised(execution)) await superviseRun(run, execution);
    else await testCluster(run, execution);
    return null;
  } catch (error) {
    // Without its record, a simulation has not run the programs that its plan names.
    if (error instanceof UsageError && (!isSupervised(execution) || existsSync(run.files.simulation))) return error;
    throw error;
  }
}

function errorForUser(error: unknown, { directory }: RunFiles, stop: AbortSignal): Error {
  if (error instanceof CheckMistake)
    return new UsageError(`${error.message} The run is kept; after the fix, use "ballotproof check ${directory}".`);
  if (error instanceof UsageError || error instanceof NoRoute || error instanceof WorkerLost) return error;
  const kept = `its files are kept in ${directory}.`;
  return stop.aborted && error === stop.reason
    ? new OperatingError('RUN_FAILED', `the run was interrupted at its start; ${kept}`)
    : new OperatingError('RUN_FAILED', `the run could not be finished; ${kept}`, { cause: error });
}

/**
 * The judgement of a run whose cluster has failed its start or its first requests, if that is `invalid`. A node that never became ready
 * may have a wrong command, so its exit and the crashes and alarms in the logs are only quoted.
 * @throws `refusal`, or a UsageError that also quotes them
 */
async function earlyViolation(run: JudgedRun, refusal: UsageError, limits: JudgingLimits): Promise<Judgement> {
  const observations = readObservations(run.files);
  if (observations?.isRefused !== true) throw refusal;
  const judgement = await judgeRun(run, limits);
  const first = judgement.findings.find(({ verdict }) => verdict === 'invalid');
  if (first === undefined) throw refusal;
  const { verdicts, unexpectedExits } = judgement.facts;
  const wereAllReady = observations.collected !== undefined;
  if (wereAllReady || unexpectedExits.length > 0 || verdicts.some(({ verdict }) => verdict.kind === 'invalid'))
    return judgement;
  throw new UsageError(`${refusal.message} Also, ${first.sentence}`);
}
