import { join } from 'node:path';
import { errorLine, isObject, OperatingError, shellQuoted, UsageError } from '#foundation';
import { triesFolder } from '../environments/left-overs/index.ts';
import { failedCheck } from '../judge/failed-check.ts';
import type { Judgement } from '../judge/judge-run.ts';
import { fingerprintOfSentence } from '../nightly/commands/fingerprint.ts';
import type { RunPlan } from '../plan/run-plan.ts';
import type { PlannedTest } from '../plan/tested-system.ts';
import { type RunFiles, readJson } from '../run/run-store.ts';
import { removeAllLeftOvers } from '../runner/remove-all-left-overs.ts';
import type { TestRunner } from '../runner/test-runner.ts';
import type { Attempt, Search } from './search.ts';
import { type Resize, smallerPlans } from './smaller-plans.ts';

/** A stored run, and its system for this plan and for others like it. */
export type RepeatableRun = Readonly<{
  files: RunFiles;
  plan: RunPlan;
  /** @throws UsageError */
  open: (plan: RunPlan) => Promise<PlannedTest>;
  resize: Resize;
  /** Whether it is a simulated run of a definition. */
  isSupervised: boolean;
}>;

/** `deadline` aborts the current run. */
export type SearchPlace = Readonly<{ runner: TestRunner; store: string; tries: number; deadline?: AbortSignal }>;

/** Plans as cases, on real or simulated nodes. The runs go to a folder of their own, so `latest` of the store stays the user's run. */
export function planSearch(
  { plan: first, open, resize }: RepeatableRun,
  { runner, store, tries, deadline = new AbortController().signal }: SearchPlace,
): Search<RunPlan> {
  const isOver = (): boolean => runner.stop.aborted || deadline.aborted;
  let hasRun = false;
  const attempt = async (plan: RunPlan): Promise<Omit<Attempt, 'tookMs'>> => {
    if (!hasRun) await removeAllLeftOvers({ store, environment: plan.environment, say: runner.say });
    try {
      const place = { store: join(store, triesFolder), abandon: deadline };
      const { judgement, results, files } = await runner.run(await open(plan), place);
      hasRun = true;
      const { verdict, sentence } = results;
      return { verdict, sentence, fingerprint: fingerprintOf(judgement), directory: files.directory };
    } catch (error) {
      // A system may refuse a smaller plan. But if it refuses the first one, it cannot run here at all.
      const isFatal = error instanceof UsageError ? !hasRun : !(error instanceof OperatingError);
      if (isFatal && !isOver()) throw error;
      return { verdict: 'unknown', sentence: errorLine(error), fingerprint: null, directory: null };
    }
  };
  return {
    tries: first.environment === 'sim' ? 1 : tries,
    smaller: (plan) => smallerPlans(plan, resize),
    run: async (plan) => {
      if (isOver()) return null;
      const startMs = performance.now();
      const ended = await attempt(plan);
      return isOver() ? null : { ...ended, tookMs: performance.now() - startMs };
    },
  };
}

/** The check that failed in a stored run; null: none did. @throws UsageError if the run has no verdict */
export function storedFingerprint({ results, directory }: RunFiles): string | null {
  const stored = readJson(results);
  if (isObject(stored) && Array.isArray(stored['findings'])) return fingerprintOf(stored as Judgement);
  throw new UsageError(`${directory} has no verdict yet; run "ballotproof check ${shellQuoted(directory)}" first.`);
}

/** Identifies the check that failed; null: none did. */
export function fingerprintOf(judgement: Judgement): string | null {
  return judgement.verdict === 'invalid' ? fingerprintOfSentence(failedCheck(judgement)) : null;
}
