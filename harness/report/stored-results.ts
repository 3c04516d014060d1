import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { assertionFails } from '#checker';
import { isObject, type ReasonId, readJson, shellQuoted, UsageError, writeJson } from '#foundation';
import type { Judgement, Told, Violation } from '#harness/judge';
import { planOfStored, type StoredPlan } from '#harness/plan';
import type { RunFiles } from '#harness/stored';
import type { NamedVerdict } from '#interfaces';
import { upgradeFacts } from '#upgrade';
import type { Explained } from './explained.ts';
import { withEarlierExit } from './failure-words.ts';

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
  /** The violations, the earliest first. Absent: there are none, or an earlier release made the run. */
  symptoms?: readonly Violation[];
  /** Absent: no experiments were made. */
  explanation?: Explained;
  plan: StoredPlan;
}> &
  Omit<Judgement, 'plan'>;

type UpgradedResults = Omit<RunResults, 'plan'> & Judgement;

/** The results of a run of any release, in today's form. @throws like `resultsAsWritten` */
export function readResults(files: RunFiles): UpgradedResults {
  return upgraded(resultsAsWritten(files)) as UpgradedResults;
}

/** Like `readResults`, for a file that may be missing or incomplete. @throws OperatingError RUN_UNREADABLE */
export function partialResults(files: RunFiles): Partial<UpgradedResults> {
  const stored = readJson(resultsPath(files));
  return isObject(stored) ? upgraded(stored) : {};
}

/**
 * The results without the upgrade, only for writing them again or passing them on.
 * @throws UsageError if the run has no verdict, OperatingError RUN_UNREADABLE
 */
export function resultsAsWritten(files: RunFiles): RunResults {
  const { directory } = files;
  const stored = readJson(resultsPath(files));
  if (isObject(stored) && Array.isArray(stored['findings'])) return stored as RunResults;
  throw new UsageError(`${directory} has no verdict yet; run "ballotproof check ${shellQuoted(directory)}" first.`);
}

export function hasResults(files: RunFiles): boolean {
  return existsSync(resultsPath(files));
}

export function writeResults(files: RunFiles, results: RunResults): void {
  writeJson(resultsPath(files), results);
}

/** Only `export` needs the path, to pack the file. */
export function resultsPath({ directory }: RunFiles): string {
  return join(directory, 'results.json');
}

/** Adds only what follows from the file itself. A release that recorded no proofs has none to show. */
function upgraded({ plan, facts, symptoms, ...rest }: Partial<RunResults>): Partial<UpgradedResults> {
  return {
    proved: [],
    ...(rest.sentence === undefined ? rest : withEarlierExit({ ...rest, sentence: rest.sentence })),
    ...(plan?.nodes && Array.isArray(plan.schedule) && { plan: planOfStored(plan) }),
    ...(facts && {
      facts: upgradeFacts(Array.isArray(facts.verdicts) ? { ...facts, verdicts: facts.verdicts.map(withCode) } : facts),
    }),
    ...(Array.isArray(symptoms) && { symptoms: symptoms.map(withEarlierExit<Violation>) }),
  };
}

/** Earlier releases marked a failed assertion only by the name of its checker. */
function withCode(named: NamedVerdict): NamedVerdict {
  const { checker, verdict } = named;
  return checker.startsWith('assertion [') ? { ...named, verdict: { code: assertionFails, ...verdict } } : named;
}
