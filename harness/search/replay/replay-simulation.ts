import { existsSync } from 'node:fs';
import { strongestVerdict, type VerdictKind } from '#checker';
import { type AnswerPart, architectureText, counted, oneScreen, withShortNames } from '#foundation';
import { loggedNodes } from '#harness/plan';
import { hasResults, partialResults } from '#harness/report';
import {
  otherVersionText,
  type RunFiles,
  readObservations,
  readSimulationRecord,
  simulationModel,
} from '#harness/stored';
import { Laboratory } from '../lab/laboratory.ts';
import type { SearchContext } from '../lab/plan-search.ts';
import { type RepeatableRun, storedFailure } from '../lab/repeatable-run.ts';
import {
  changedInputs,
  changedListings,
  differenceLines,
  type RunDifference,
  runDifference,
} from '../lab/run-difference.ts';
import type { Attempt } from '../lab/search.ts';
import { tallyOf } from '../lab/tally.ts';
import { otherArchitecture } from './other-architecture.ts';
import { fileParts, outcomeParts, type ReplayedPlan } from './replay-plan.ts';

/** How a new run relates to the stored one. `difference.one` is of the stored run. `changed`: the inputs that differ, in words. */
export type Comparison = Readonly<{ difference: RunDifference | null; changed: readonly string[] }>;

/** The output of `replay --json` for a simulated run of a definition. The comparison is that of the last run. */
export type ReplayedSimulation = ReplayedPlan &
  Comparison &
  Readonly<{
    /** Whether every try was the stored run again. */
    isSame: boolean;
  }>;

const changesShownMax = 5;

/** Runs the unchanged plan of a stored run, and compares the runs. The tries end at the first that differs. @throws like `runAndReport` */
export async function replaySimulation(
  { files, plan, open }: RepeatableRun,
  { runner, store, tries }: SearchContext,
): Promise<ReplayedSimulation> {
  const other = otherArchitecture(files);
  const hasOtherVersion = isOfOtherVersion(files);
  const isComparable = other === null && !hasOtherVersion && isWholeSimulation(files);
  const wanted = hasResults(files) ? await storedFailure(files) : null;
  // The nodes may not even start without them.
  const { secrets = {} } = (await open(plan)).system;
  const missing = readSimulationRecord(files)?.secretNames?.filter((name) => !(name in secrets)) ?? [];
  if (missing.length > 0) runner.say(`the stored run had the secret ${missing.join(', ')}, which is not set now`);
  using lab = new Laboratory({ runner, store });
  const runs: Attempt[] = [];
  let comparison: Comparison = { difference: null, changed: [] };
  while (runs.length < (isComparable ? tries : 1) && comparison.difference === null && !runner.stop.aborted) {
    runner.say(`simulating seed ${plan.seed} again${tries === 1 ? '' : `, try ${runs.length + 1}`}`);
    const { attempt, judged: again, error } = await lab.perform(plan, open);
    lab.settle(attempt.directory, true);
    if (again === null) throw error;
    if (!isWholeSimulation(again.files)) break;
    const { verdict, commit } = again.results;
    runs.push({ ...attempt, verdict });
    if (!isComparable) break;
    const difference = runDifference(files, again.files, loggedNodes(plan));
    comparison = { difference, changed: likelyCauses([files, again.files], difference, commit) };
  }
  const verdicts = runs.map(({ verdict }): VerdictKind => verdict);
  const isSame = isComparable && runs.length > 0 && comparison.difference === null;
  return {
    version: 1,
    // Another run that passes says nothing about the stored failure.
    verdict:
      runs.length === 0 ? 'unknown' : strongestVerdict(wanted === null || isSame ? verdicts : [...verdicts, 'unknown']),
    sentence: sentenceOf(runs.length, { other, isComparable, isSame, hasOtherVersion }),
    tally: tallyOf(runs, wanted),
    runs,
    isSame,
    ...comparison,
  };
}

/** The `changed` of a comparison between a stored run and a new one, which was made at Ballotproof's `commit`. */
export function likelyCauses(
  [stored, again]: readonly [RunFiles, RunFiles],
  difference: RunDifference | null,
  commit: string | null,
): readonly string[] {
  const changed = changedInputs(stored, again, commit, partialResults(stored).commit);
  return difference === null ? changed : [...changed, ...changedListings(stored, again)];
}

/** An interrupt comes at a moment that no seed determines. */
export function isWholeSimulation(files: RunFiles): boolean {
  return existsSync(files.simulation) && readObservations(files)?.isInterrupted === false;
}

/** Whether a version of Ballotproof made the run in which seeds give other runs. */
export function isOfOtherVersion(files: RunFiles): boolean {
  const record = readSimulationRecord(files);
  return record !== null && record.model !== simulationModel;
}

/** `paths`: further lines, each with its label. `more`: what follows the comparison. */
export function replayedSimulationText(
  { verdict, sentence, runs, ...comparison }: ReplayedSimulation,
  paths: readonly string[] = [],
  more: readonly AnswerPart[] = [],
): string {
  const last = runs.at(-1);
  return oneScreen([
    [{ items: [`${verdict.toUpperCase()}: ${sentence}.`] }, ...outcomeParts(last)],
    [{ items: comparisonLines(comparison).map(withShortNames) }, ...more],
    [...fileParts(last), { items: paths, isToCopy: true }],
  ]);
}

/** The first difference, its likely causes, and what to do. */
export function comparisonLines({ difference, changed }: Comparison): readonly string[] {
  const more = changed.length - changesShownMax;
  const changes = [...changed.slice(0, changesShownMax), ...(more > 0 ? [`and ${more} more`] : [])].map(
    (change) => `  ${change}`,
  );
  if (difference === null) return changes.length === 0 ? [] : ['These changes had no effect on the run:', ...changes];
  const causes =
    changes.length === 0
      ? [
          'No recorded input differs. Unless a secret has changed, a program or a client depends on something that is not simulated, such as rdrand or a file that a client changes.',
          'Remove that dependency, and test it with "ballotproof systems check --environment sim".',
        ]
      : [
          'Inputs that differ:',
          ...changes,
          'Restore them to repeat the stored run. To test a fix, use "retest": a changed program makes another run of each seed.',
        ];
  return [...differenceLines(difference, ['stored', 'new']), ...causes];
}

/** `other`: the architecture of the stored run; null: it is that of this machine. */
function sentenceOf(
  count: number,
  facts: Readonly<Record<'isComparable' | 'isSame' | 'hasOtherVersion', boolean> & { other: string | null }>,
): string {
  const { other, isComparable, isSame, hasOtherVersion } = facts;
  if (count === 0) return 'interrupted before a run ended';
  if (other !== null)
    return `not a repetition: the stored run was made on ${architectureText(other)}, and a binary for ${architectureText(process.arch)} makes another run of its seed`;
  if (hasOtherVersion) return `not a repetition: ${otherVersionText}`;
  if (!isComparable) return 'not a repetition: the stored run was interrupted, and this one ran its plan to the end';
  if (!isSame) return `not a repetition: ${count === 1 ? 'the run' : `try ${count}`} differs from the stored run`;
  const times = count === 1 ? '' : `, ${count} of ${counted(count, 'time')}`;
  return `the same run${times}: its system calls, packets, history and logs equal the stored ones`;
}
