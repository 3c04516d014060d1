/** `retest` of a stored run is that of its test file. The run adds what the file lacks: its old program, its failed checks and its plans. */
import { errorLine, invariant, type Reason, shownPath, UsageError } from '#foundation';
import { moveEarlyToSimulate } from '#harness/cluster';
import { type PlannedTest, type RunPlan, type SimulationOptions, simulatedWith, traitsOf } from '#harness/plan';
import { readSimulationRecord, runFiles } from '#harness/stored';
import type { KnownBug } from '#interfaces';
import { Laboratory } from '../lab/laboratory.ts';
import { type RepeatableRun, storedFailure } from '../lab/repeatable-run.ts';
import { outcomeOf } from '../lab/tally.ts';
import { otherArchitecture } from '../replay/other-architecture.ts';
import { earlierProgram } from '../retest/earlier-program.ts';
import { failedChecks } from '../test-files/failed-checks.ts';
import { neededRuns, noRate } from '../test-files/file-verdict.ts';
import { type MeasuredFile, measureFile, measuringShare, withOwnRate } from '../test-files/measure-file.ts';
import type { OpenTestFile } from '../test-files/open-test-file.ts';
import {
  buildOf,
  environmentIn,
  hasFailedOn,
  rateOfTries,
  realTestFile,
  recordMeasured,
  recordTries,
  refusalOf,
} from '../test-files/recorded-rate.ts';
import { runTestFile, type TestedFile, untestedFile } from '../test-files/run-test-file.ts';
import { exactRuns } from './exact-run.ts';
import { cannotSimulate } from './find-again.ts';
import { standFor } from './make-exact.ts';
import { retestStoredPlans, type StoredPlansContext, storedPlans } from './retest-stored-plans.ts';
import { testFileOfRun } from './test-file-of-run.ts';

/** A stored run of a definition, and its system before and after a change. `home` is `run`, or a simulated run that stands for it. */
export type RetestedSystems = Readonly<{
  run: RepeatableRun;
  /** Whether options name the change, so that the local build without them may be the old program. */
  isNamed: boolean;
  /** The bugs that the new definition lists. */
  known: readonly KnownBug[];
  /** Gives a plan of `home` to the new program. */
  changed(home: RepeatableRun): (plan: RunPlan) => Promise<PlannedTest>;
  /** A test file of `home` on the new program. @throws UsageError */
  newFile(home: RepeatableRun, path: string): Promise<OpenTestFile>;
  /** The same without the named change. `simulation` restores the old program (default: it is the local one). @throws UsageError */
  oldFile(home: RepeatableRun, path: string, simulation?: SimulationOptions): Promise<OpenTestFile>;
}>;

/** `runs`: the least number of runs; null: as many as the rate needs. `environment` (default: that of the best test file). */
export type RetestRequest = Pick<StoredPlansContext, 'runner' | 'store' | 'runs' | 'workers'> &
  Readonly<{ timeLimitMs: number; environment?: string | undefined }>;

/** The run that stands for the failure. `kept` restores its program; null: that is gone, or it ran on real nodes. `path`: of its test file, or why it has none. */
type Home = Readonly<{ home: RepeatableRun; kept: SimulationOptions | null; path: string | UsageError }>;
type Context = StoredPlansContext & RetestRequest;

const sameBuild: Reason = { id: 'sameBuild', sentence: 'nothing has changed since this build failed' };

/** A failure from real nodes is retested in the simulator if it has come back there. @throws UsageError */
export async function retestRun(systems: RetestedSystems, request: RetestRequest): Promise<TestedFile> {
  const { run } = systems;
  const { environment, runner } = request;
  if ((await storedFailure(run.files)) === null)
    throw new UsageError(`nothing to retest: ${run.files.directory} did not fail.`);
  const deadline = AbortSignal.timeout(Math.ceil(Math.min(request.timeLimitMs, 2 ** 31 - 1)));
  const exact = exactRuns(run);
  if (environment === undefined ? exact.length > 0 : traitsOf(environment).isVirtual) {
    try {
      await moveEarlyToSimulate();
      return await retestAt(await simulatedHome(exact[0] ?? run, exact, runner.say), systems, { ...request, deadline });
    } catch (error) {
      if (run.isSupervised || environment !== undefined || !cannotSimulate(error)) throw error;
      runner.say(`not retested in the simulator: ${errorLine(error)}`);
    }
  }
  const path = await (run.isSupervised ? fileOf(run) : realTestFile(run).catch(refusalOf));
  return retestAt({ home: run, kept: null, path }, systems, { ...request, deadline });
}

/** The first run of this architecture whose program is still there. */
async function simulatedHome(
  first: RepeatableRun,
  exact: readonly RepeatableRun[],
  say: (line: string) => void,
): Promise<Home> {
  const local = exact.filter(({ files }) => otherArchitecture(files) === null);
  // The file of the finding has fewer steps than that of a run which has only repeated it.
  const path = await fileOf(local[0] ?? first);
  let whyNot: string | null = null;
  for (const home of local) {
    const { files, plan, open } = home;
    const record = readSimulationRecord(files);
    if (record === null) continue;
    try {
      const { profile, system } = await open(plan);
      const earlierFiles = await earlierProgram(files, record, profile, system.secrets);
      return { home, kept: { repeats: files.directory, earlierFiles }, path };
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      whyNot = errorLine(error);
    }
  }
  if (whyNot !== null) say(whyNot);
  return { home: local.at(-1) ?? first, kept: null, path };
}

async function retestAt(
  place: Home,
  systems: RetestedSystems,
  request: RetestRequest & Readonly<{ deadline: AbortSignal }>,
): Promise<TestedFile> {
  const { home, kept, path } = place;
  const { run, known, isNamed } = systems;
  const { files, plan } = home;
  const wanted = await storedFailure(files);
  if (wanted === null) throw new UsageError(`nothing to retest: ${files.directory} did not fail.`);
  const context: Context = { ...request, seed: 1, known, wanted, open: systems.changed(home) };
  const isOwnPlace = (request.environment ?? plan.environment) === plan.environment;
  const record = typeof path === 'string' && isOwnPlace && !home.isSupervised ? path : null;
  if (record !== null) recordTries(record, files, []); // takes over the tries of an earlier release
  const file = typeof path === 'string' ? withOwnRate(await systems.newFile(home, shownPath(path))) : null;
  // On real nodes, the stored plan has a rate of its own. If the file has none, the passes of that plan rule out luck.
  const ofPlan = record === null ? null : rateOfTries(record);
  const rate = ofPlan ?? file?.failed ?? null;
  const tries = rate === null ? 1 : neededRuns(rate);
  const plans = isOwnPlace ? await storedPlans({ run, home }, tries, request.runner.say) : [];
  const stored = await retestStoredPlans(home, plans, context);
  const { build, tally } = stored;
  const isUnchanged = record !== null && build !== null && hasFailedOn(record, build);
  const doubts = [...(isUnchanged ? [sameBuild] : []), ...stored.doubts];
  const name = file?.path ?? shownPath(files.directory);
  let tested: TestedFile;
  if (stored.failure !== null) tested = { ...untestedFile(name), verdict: 'invalid', ...stored.failure };
  else if (file === null) {
    const sentence = `the stored plan has passed, which proves no fix; ${errorLine(path).replace(/\.$/, '')}`;
    tested = { ...untestedFile(name), sentence, reasonId: 'noTestFile' };
  } else {
    const { keys, otherFailures } = await completedKeys(file, place, systems, context);
    const { reached } = keys;
    const failed = keys.failed ?? ofPlan;
    const { profile } = await home.open(plan);
    const checks = [...new Set([...file.checks, ...failedChecks(files, profile.oracles?.allowedAssertions ?? [])])];
    if (reached?.operations === undefined && stored.servesLess !== null) doubts.push(stored.servesLess);
    if (failed === null) doubts.push(noRate);
    // Fewer runs than the rate needs would not rule out luck.
    const runs = failed !== null && (request.runs ?? 0) <= neededRuns(failed) ? null : request.runs;
    const whole = { ...withFailure(file, wanted.kind), checks, failed, reached };
    tested = await runTestFile(whole, { ...context, runs, doubts });
    if (otherFailures.length > 0) tested = { ...tested, otherFailures };
  }

  // A local build that fails is the old program from now on.
  const hasBug = tested.violations.some(({ isRecorded }) => isRecorded);
  if (!isNamed && record !== null && build !== null && tally.tries > 0)
    recordTries(record, files, [{ build, failed: Number(hasBug), runs: tally.tries + tested.runs }]);
  if (!isNamed && hasBug && home.isSupervised && isOwnPlace && kept === null && tested.directory !== null)
    standFor(home, runFiles(tested.directory), 'It has the same steps.');
  return tested;
}

async function fileOf(run: RepeatableRun): Promise<Home['path']> {
  invariant(run.defined !== undefined, 'a retested run has a definition');
  return testFileOfRun(run, await run.defined.system()).catch(refusalOf);
}

/** The keys `failed` and `reached` of the file. If it lacks one, the old program is measured, and the file gets both. */
async function completedKeys(
  file: OpenTestFile,
  { home, kept }: Home,
  systems: RetestedSystems,
  context: Context,
): Promise<Pick<MeasuredFile, 'otherFailures'> & Readonly<{ keys: Pick<OpenTestFile, 'failed' | 'reached'> }>> {
  const isOwnPlace = [home.plan.environment, environmentIn(file.path)].every((one) => one === file.environment);
  const written = { failed: file.failed, reached: file.reached };
  const restored = isOwnPlace ? kept : null;
  if ((written.failed !== null && written.reached !== null) || (restored === null && !systems.isNamed))
    return { keys: written, otherFailures: [] };
  const old = await systems.oldFile(home, file.path, restored ?? undefined);
  const deadline = AbortSignal.any([
    AbortSignal.timeout(Math.ceil(Math.min(context.timeLimitMs * measuringShare, 2 ** 31 - 1))),
    ...(context.deadline === undefined ? [] : [context.deadline]),
  ]);
  const { keys, otherFailures } = await measureFile(withFailure(withOwnRate(old), context.wanted.kind), {
    ...context,
    deadline,
  });
  if (keys === null) {
    // If the old program has the bug and passes the file, the rate of the file is wrong.
    const isRefuted = restored !== null && written.failed !== null && (await failsAgain(home, restored, context));
    return { keys: isRefuted ? { ...written, failed: null } : written, otherFailures };
  }
  const { failed } = keys;
  const reached = written.reached ?? keys.reached;
  if (isOwnPlace) recordMeasured(file.path, { failed, reached });
  if (isOwnPlace && !home.isSupervised) {
    const build = await buildOf(await home.open(home.plan), [home.files]);
    recordTries(file.path, home.files, [{ build, ...failed }]);
  }
  return { keys: { failed, reached }, otherFailures };
}

/** Not all of an old program can be restored, such as a Compose file. A run that is interrupted counts as a failure. */
async function failsAgain({ plan, open }: RepeatableRun, kept: SimulationOptions, context: Context): Promise<boolean> {
  using lab = new Laboratory(context);
  const trial = await lab.run(plan, async (one) => simulatedWith(await open(one), kept), { hasPages: false });
  return trial === null || outcomeOf(trial.attempt, context.wanted) === 'same';
}

/** No entry of `known` excuses the failure of the run, whatever the file says. */
function withFailure(file: OpenTestFile, kind: string): OpenTestFile {
  return { ...file, failure: [...new Set([...file.failure, kind])] };
}
