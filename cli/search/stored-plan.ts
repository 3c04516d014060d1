import type { findRun } from '#cluster-node/system';
import {
  askedWorkers,
  durationMs,
  exitStatus,
  refuseWithoutFolder,
  UsageError,
  wholeNumber,
  writeJson,
} from '#foundation';
import { moveEarlyToSimulate } from '#harness/cluster';
import {
  type RepeatableRun,
  refuseOtherArchitecture,
  replay,
  replayUntil,
  shrinkPlan,
  shrunkPlanText,
  stoppedReplayText,
  writeSceneTest,
} from '#harness/search';
import { loadSystem, repeatableRun } from '#systems';
import { printResult, say } from '../print.ts';
import { terminalRunner } from '../terminal-runner.ts';

/** The options of `replay` and `shrink` for plans. */
export type PlanOptions = Readonly<{ system?: string; tries?: string; store: string; json?: boolean }>;

/** The options of `replay` that look into a simulated run. */
export type InspectOptions = Readonly<{ until?: string; core?: string; messages?: boolean; around?: string }>;

export const planDefaults = { tries: '5', timeLimit: '20m' } as const;

/** The stored run, if `command` works on its plan. `system`: the value of `--system`. @throws UsageError */
export async function storedPlan(
  asked: ReturnType<typeof findRun>,
  command: 'replay' | 'shrink',
  system?: string,
): Promise<RepeatableRun | null> {
  const run = asked.kind === 'stored' ? await repeatableRun(asked.directory, command, system) : null;
  if (system !== undefined && run?.takesSystem !== true)
    throw new UsageError('--system does not work for this run: it is not a run of a defined system. Leave it out.');
  return run;
}

/** `replay` for a run of a defined system. Exit status 1: it failed again; 0: it never did; 2: unknown. */
export async function replayPlanCommand(run: RepeatableRun, options: PlanOptions & InspectOptions): Promise<number> {
  const { until, core, messages, around } = options;
  refuseOptions(options, ['all', 'svg'], 'only runs of the built-in node have these diagrams');
  if (!run.isSupervised)
    refuseOptions(options, ['until', 'core', 'messages', 'around'], 'only runs with --environment sim repeat exactly');
  if (around !== undefined && messages !== true)
    throw new UsageError('--around needs --messages for this run. Add it.');
  const aroundMs = around === undefined ? undefined : durationMs('--around', around, { bare: 'seconds' });
  const stopping = until === undefined ? (core === undefined ? null : '--core') : '--until';
  const other = (['tries', 'messages'] as const).find((name) => name in options);
  if (stopping !== null && other !== undefined) throw new UsageError(`${stopping} and --${other} cannot be combined.`);
  if (messages === true && 'tries' in options) throw new UsageError('--messages and --tries cannot be combined.');
  if (run.isSupervised) await moveEarlyToSimulate();
  if (stopping !== null || messages === true) refuseOtherArchitecture(run.files, stopping ?? '--messages');
  if (core !== undefined && Object.keys((await run.open(run.plan)).system.secrets ?? {}).length > 0)
    say('a core may hold secrets in a form that cannot be masked, so do not pass it on');
  if (stopping !== null) return replayUntilCommand(run, options);
  const tries = run.isSupervised && options.tries === undefined ? undefined : placeOf(options).tries;
  using runner = terminalRunner(options.store, {
    stopping: 'stopping: the finished tries are the result',
    isQuiet: true,
  });
  const { result, text } = await replay(run, { runner, store: options.store, tries, messages, aroundMs });
  printResult(options, result, text);
  return exitStatus[result.verdict];
}

/** Exit status 0: up to that time it was the stored run; 2: it was not. */
async function replayUntilCommand(run: RepeatableRun, options: PlanOptions & InspectOptions): Promise<number> {
  using runner = terminalRunner(options.store, { stopping: 'stopping', isQuiet: true });
  const stopped = await replayUntil(run, { runner, store: options.store, until: options.until, core: options.core });
  if (stopped === null) say('interrupted before that time; no files are kept');
  else printResult(options, stopped, () => stoppedReplayText(stopped));
  return stopped?.isSame === true ? exitStatus.valid : exitStatus.unknown;
}

/** `shrink` for a plan. Exit status 1: there is a small failing run; 2: the violation did not come back. */
export async function shrinkPlanCommand(
  run: RepeatableRun,
  options: PlanOptions & Readonly<{ timeLimit?: string; out?: string; workers?: string }>,
): Promise<number> {
  const { store, out, timeLimit = planDefaults.timeLimit } = options;
  refuseOptions(options, ['keep', 'environment', 'svg'], 'it is shrunk to a smaller plan, not to a scenario');
  if (!run.isSupervised) refuseOptions(options, ['workers'], 'it is not a simulated run of a defined system');
  const workers = askedWorkers(options.workers);
  refuseWithoutFolder('--out', out);
  const timeLimitMs = durationMs('--time-limit', timeLimit, { bare: 'seconds' });
  const place = placeOf(options);
  if (run.isSupervised) await moveEarlyToSimulate();
  using runner = terminalRunner(store, { stopping: 'stopping: the smallest run so far is the result', isQuiet: true });
  const result = await shrinkPlan(run, { ...place, runner, timeLimitMs, workers });
  const test =
    result.explanation?.scene === undefined
      ? null
      : writeSceneTest(result.explanation, await loadSystem((await run.open(run.plan)).profile.source));
  printResult(options, result, () => shrunkPlanText(result, { isExact: run.isSupervised, test }));
  if (result.shrunk === null) return exitStatus.unknown;
  if (out !== undefined) writeJson(out, result);
  return exitStatus.invalid;
}

function placeOf({ store, tries = planDefaults.tries }: PlanOptions): Readonly<{ store: string; tries: number }> {
  return { store, tries: wholeNumber('--tries', tries, 1, 1_000) };
}

function refuseOptions(options: object, names: readonly string[], reason: string): void {
  const given = names.find((name) => name in options);
  if (given !== undefined) throw new UsageError(`--${given} does not work for this run: ${reason}. Leave it out.`);
}
