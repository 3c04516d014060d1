import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { isObject, type ReasonId, readJson, shellQuoted, UsageError } from '#foundation';
import type { Judgement, Told, Violation } from '#harness/judge';
import { planOfStored, type StoredPlan } from '#harness/plan';
import { type RunFiles, storeJson } from '#harness/stored';
import { upgradeResults } from '#upgrade';
import type { Explained } from './explained.ts';

/** The content of `results.json` and the output of `--json`. */
export type RunResults = Readonly<{
  version: 1;
  sentence: string;
  exitWords?: Told['exitWords'];
  /** Why it is `unknown`. */
  reasonId?: ReasonId | undefined;
  directory: string;
  commit: string | null;
  reproduce: string;
  /** The violations, the earliest first. Absent: it lists none. `storedViolations` then finds those of an invalid run in its facts. */
  symptoms?: readonly Violation[];
  /** Absent: no experiments were made. */
  explanation?: Explained;
  plan: StoredPlan;
}> &
  Omit<Judgement, 'plan'>;

/** The same with the plan as a run has it. */
type JudgedResults = Omit<RunResults, 'plan'> & Judgement;

/** The results of a run. @throws like `storedResults` */
export function readResults(files: RunFiles): JudgedResults {
  return withRunPlan(storedResults(files)) as JudgedResults;
}

/** Like `readResults`, for a file that may be missing or incomplete. @throws OperatingError RUN_UNREADABLE */
export function partialResults(files: RunFiles): Partial<JudgedResults> {
  return withRunPlan(resultsIn(files));
}

/**
 * The results with the plan as files have it, for writing them again or passing them on.
 * @throws UsageError if the run has no verdict, OperatingError RUN_UNREADABLE
 */
export function storedResults(files: RunFiles): RunResults {
  const { directory } = files;
  const stored = resultsIn(files);
  if (Array.isArray(stored.findings)) return stored as RunResults;
  throw new UsageError(`${directory} has no verdict yet; run "ballotproof check ${shellQuoted(directory)}" first.`);
}

export function hasResults(files: RunFiles): boolean {
  return existsSync(resultsPath(files));
}

export function writeResults(files: RunFiles, results: RunResults): void {
  storeJson(resultsPath(files), results);
}

/** Only `export` needs the path, to pack the file. */
export function resultsPath({ directory }: RunFiles): string {
  return join(directory, 'results.json');
}

function resultsIn(files: RunFiles): Partial<RunResults> {
  const stored = readJson(resultsPath(files));
  return isObject(stored) ? upgradeResults(stored) : {};
}

function withRunPlan({ plan, ...rest }: Partial<RunResults>): Partial<JudgedResults> {
  return { ...rest, ...(plan?.nodes && Array.isArray(plan.schedule) && { plan: planOfStored(plan) }) };
}
