import { durationMs, refuseWithoutFolder, UsageError, wholeNumber } from '#foundation';
import { exitStatus } from '#harness/judge';
import { writeJson } from '#harness/run';
import { type RepeatableRun, replayedPlanText, replayPlan, shrinkPlan, shrunkPlanText } from '#harness/search';
import { printResult } from '../print.ts';
import { terminalRunner } from '../terminal-runner.ts';

/** The options of `replay` and `shrink` for plans. */
export type PlanOptions = Readonly<{ tries?: string; store: string; json?: boolean }>;

export const planDefaults = { tries: '5', timeLimit: '20m' } as const;

/** `replay` for a run of a defined system. Exit status 1: it failed again; 0: it never did; 2: unknown. */
export async function replayPlanCommand(run: RepeatableRun, options: PlanOptions): Promise<number> {
  refuseOptions(options, ['until', 'around', 'all', 'svg'], 'only runs of the built-in node have diagrams');
  const place = placeOf(options);
  using runner = terminalRunner(options.store, {
    stopping: 'stopping: the finished tries are the result',
    isQuiet: true,
  });
  const replayed = await replayPlan(run, { ...place, runner });
  printResult(options, replayed, () => replayedPlanText(replayed));
  return exitStatus[replayed.verdict];
}

/** `shrink` for a plan. Exit status 1: there is a small failing run; 2: the violation did not come back. */
export async function shrinkPlanCommand(
  run: RepeatableRun,
  options: PlanOptions & Readonly<{ timeLimit?: string; out?: string }>,
): Promise<number> {
  const { store, out, timeLimit = planDefaults.timeLimit } = options;
  refuseOptions(options, ['keep', 'environment', 'svg'], 'it is shrunk to a smaller plan, not to a scenario');
  refuseWithoutFolder('--out', out);
  const timeLimitMs = durationMs('--time-limit', timeLimit, { bare: 'seconds' });
  const place = placeOf(options);
  using runner = terminalRunner(store, { stopping: 'stopping: the smallest run so far is the result', isQuiet: true });
  const result = await shrinkPlan(run, { ...place, runner, timeLimitMs });
  printResult(options, result, () => shrunkPlanText(result));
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
