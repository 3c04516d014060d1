import { realpathSync } from 'node:fs';
import { type RunSource } from '#cluster-node/simulator';
import { readPaxosPlan } from '#cluster-node/system';
import { askedWorkers, durationMs, exitStatus, oneOf, refuseWithoutFolder, UsageError, wholeNumber } from '#foundation';
import { moveEarlyToSimulate } from '#harness/cluster';
import { environmentNames, traitsOf } from '#harness/plan';
import { readExplained } from '#harness/report';
import type { TestRunner } from '#harness/run';
import {
  type RepeatableRun,
  refuseOtherArchitecture,
  replay,
  replayUntil,
  shrinkFailure,
  shrinkTestFiles,
  shrunkPlanText,
  stoppedReplayText,
} from '#harness/search';
import { runFiles, storeJson } from '#harness/stored';
import { repeatableRun } from '#systems';
import { printResult, say } from '../print.ts';
import { terminalRunner } from '../terminal-runner.ts';
import { builtInRun } from './built-in-run.ts';
import { answerNotFound, onLocalRun } from './on-local-run.ts';

/** The options of `replay` and `shrink` for plans. */
export type PlanOptions = Readonly<{
  system?: string;
  environment?: string;
  tries?: string;
  store: string;
  json?: boolean;
}>;

/** The options of `replay` that look into a simulated run. */
export type InspectOptions = Readonly<{ until?: string; core?: string; messages?: boolean; around?: string }>;

export const planDefaults = { tries: '5', timeLimit: '20m' } as const;

/** `shrink` may search the simulator for this share of its time. An explanation is worth more than a smaller plan. */
const searchShare = 3 / 4;

/** The stored run. Null: it is a scenario, or was played from one. `system`: the value of `--system`. @throws UsageError */
export async function storedPlan(asked: RunSource, system?: string): Promise<RepeatableRun | null> {
  const files = asked.kind === 'stored' ? runFiles(realpathSync(asked.directory)) : null; // a link such as `latest` may move
  const defined = files && (await repeatableRun(files.directory, system));
  if (defined !== null) return defined;
  if (system !== undefined)
    throw new UsageError('--system does not work for this run: it is not a run of a defined system. Leave it out.');
  if (files === null) return null;
  const plan = readPaxosPlan(files);
  return plan.messages === null ? builtInRun(files, plan) : null;
}

/** `replay` for a plan. Exit status 1: it failed; 0: a passing run passed again; 2: unknown. */
export async function replayPlanCommand(run: RepeatableRun, options: PlanOptions & InspectOptions): Promise<number> {
  const { until, core, messages, around } = options;
  refuseOptions(options, ['all', 'svg'], 'only exact replays of the built-in node have these diagrams');
  if (run.defined === undefined)
    refuseOptions(options, ['until', 'core', 'messages', 'around'], 'only runs with --environment sim repeat exactly');
  if (around !== undefined && messages !== true)
    throw new UsageError('--around needs --messages for this run. Add it.');
  const aroundMs = around === undefined ? undefined : durationMs('--around', around, { bare: 'seconds' });
  const stopping = until === undefined ? (core === undefined ? null : '--core') : '--until';
  const other = (['tries', 'messages'] as const).find((name) => name in options);
  if (stopping !== null && other !== undefined) throw new UsageError(`${stopping} and --${other} cannot be combined.`);
  if (messages === true && 'tries' in options) throw new UsageError('--messages and --tries cannot be combined.');
  const environment =
    options.environment === undefined ? undefined : oneOf('--environment', options.environment, environmentNames);
  const what = stopping ?? (messages === true ? '--messages' : null);
  if (what !== null && environment !== undefined && !traitsOf(environment).isVirtual)
    throw new UsageError(`${what} works only in the simulator; leave out --environment.`);
  // Times, and the numbers of operations and lines, mean nothing in another run.
  const hasOwnMoment = around !== undefined || until?.startsWith('log=') === false;
  if (hasOwnMoment && !run.isSupervised)
    throw new UsageError(
      `${around === undefined ? '--until' : '--around'} names a moment of a run on real nodes, which does not repeat. Run "replay" without it, and use a moment of the simulated run that it prints.`,
    );
  if (what !== null || (environment === undefined ? run.isSupervised : traitsOf(environment).isVirtual))
    await moveEarlyToSimulate();
  const tries = options.tries === undefined ? undefined : placeOf(options).tries;
  using runner = terminalRunner(options.store, {
    stopping: stopping === null ? 'stopping: the finished tries are the result' : 'stopping',
    isQuiet: true,
  });
  const place = { runner, store: options.store, workers: askedWorkers(undefined) };
  const perform = async (one: RepeatableRun): Promise<number> => {
    if (what !== null) refuseOtherArchitecture(one.files, around === undefined ? what : '--around');
    if (stopping !== null) return replayUntilCommand(one, runner, options);
    const { result, text } = await replay(one, { ...place, tries, environment, messages, aroundMs });
    printResult(options, result, text);
    return exitStatus[result.verdict];
  };
  return await (what === null || hasOwnMoment ? perform(run) : onLocalRun(run, { ...place, what, options }, perform));
}

/** Exit status 0: up to that time it was the stored run; 2: it was not. */
async function replayUntilCommand(
  run: RepeatableRun,
  runner: TestRunner,
  options: PlanOptions & InspectOptions,
): Promise<number> {
  if (options.core !== undefined && Object.keys((await run.open(run.plan)).system.secrets ?? {}).length > 0)
    say('a core may hold secrets in a form that cannot be masked, so do not pass it on');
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
  const keepsRealNodes = !run.isSupervised && options.tries !== undefined;
  if (run.defined === undefined || keepsRealNodes)
    refuseOptions(options, ['workers'], 'it is not a simulated run of a defined system');
  const workers = askedWorkers(options.workers);
  refuseWithoutFolder('--out', out);
  const timeLimitMs = durationMs('--time-limit', timeLimit, { bare: 'seconds' });
  const place = placeOf(options);
  if (run.isSupervised) await moveEarlyToSimulate();
  using runner = terminalRunner(store, { stopping: 'stopping: the smallest run so far is the result', isQuiet: true });
  const endMs = performance.now() + timeLimitMs;
  const leftMs = (): number => endMs - performance.now();
  const searchEnd = AbortSignal.timeout(Math.ceil(timeLimitMs * searchShare));
  const wasExplained = readExplained(run.files) !== null;
  const result = await shrinkFailure(run, {
    ...place,
    runner,
    timeLimitMs,
    workers,
    keepsRealNodes,
    searchEnd,
    leftMs,
  });
  if ('verdict' in result) return answerNotFound(result, 'shrink', options);
  const deadline = AbortSignal.timeout(Math.max(0, Math.floor(leftMs())));
  const test = await shrinkTestFiles(run, result, { runner, store, deadline, wasExplained });
  printResult(options, result, () =>
    shrunkPlanText(result, { isExact: run.isSupervised || result.from !== run.files.directory, test }),
  );
  if (result.shrunk === null) return exitStatus.unknown;
  if (out !== undefined) storeJson(out, result);
  return exitStatus.invalid;
}

function placeOf({ store, tries = planDefaults.tries }: PlanOptions): Readonly<{ store: string; tries: number }> {
  return { store, tries: wholeNumber('--tries', tries, 1, 1_000) };
}

function refuseOptions(options: object, names: readonly string[], reason: string): void {
  const given = names.find((name) => name in options);
  if (given !== undefined) throw new UsageError(`--${given} does not work for this run: ${reason}. Leave it out.`);
}
