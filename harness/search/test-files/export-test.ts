import { existsSync, mkdirSync } from 'node:fs';
import { dirname } from 'node:path';
import { counted, inOrder, type Job, oneScreen, shellQuoted, UsageError, withShortNames } from '#foundation';
import type { Violation } from '#harness/judge';
import { asksForVirtualTime, type TestedSystem } from '#harness/plan';
import { readExplained } from '#harness/report';
import { runFiles, storeWhole } from '#harness/stored';
import { isDeclared, kindOfWord } from '#nemesis';
import { explainStored } from '../explain/explain-stored.ts';
import { otherFailuresParts, shortLine } from '../lab/answer-parts.ts';
import { Laboratory, type LaboratoryContext } from '../lab/laboratory.ts';
import { readPlaces } from '../lab/reached-places.ts';
import { isSameViolation, type WantedViolation } from '../lab/related-violations.ts';
import { type RepeatableRun, storedFailure } from '../lab/repeatable-run.ts';
import { type SideFailure, SideFailures } from '../lab/side-failures.ts';
import { attemptText } from '../lab/tally.ts';
import { type FailingReach, recordedReach } from '../retest/reach/recorded-reach.ts';
import { withSparePlace } from '../retest/reach/written-place.ts';
import type { Rate } from '../triage/failure-rates.ts';
import { type Draft, draftsOfRun } from './drafts-of-run.ts';
import { failedChecks } from './failed-checks.ts';
import { type FileRun, fileRun } from './file-run.ts';
import { neededRuns } from './file-verdict.ts';
import { portablePath, wholeRunDraft } from './first-test-file.ts';
import { openTestFile } from './open-test-file.ts';
import { roundDraft } from './round-draft.ts';
import { shorterDrafts } from './shorter-drafts.ts';
import { isSpread } from './spread-drafts.ts';
import { mayReplace, readTestFile, testPathFor } from './stored-test-file.ts';
import { noFault, usual, type WrittenStep } from './test-file.ts';
import { testFileText } from './test-file-text.ts';
import { withoutEmptySteps } from './written-steps.ts';

/** `halfTime` ends the explanation, so that time is left to run the file. */
export type ExportTestRequest = LaboratoryContext &
  Readonly<{ system: TestedSystem; path: string; workers: number; halfTime: AbortSignal }>;

/** The output of `export --test --json`. `file` and `failed` null: no file is written, because none has failed. */
export type ExportedTest = Readonly<{
  version: 1;
  file: string | null;
  failed: Rate | null;
  sentence: string;
  warnings: readonly string[];
  otherFailures: readonly SideFailure[];
}>;

/** A draft and its runs so far. `shown`: the wanted violation of a run. `other`: one of another bug. */
type Measured = Readonly<{
  draft: Draft;
  runs: Readonly<{
    misses: FileRun['misses'];
    shown: Violation | undefined;
    other: SideFailure | undefined;
    failing: FailingReach | undefined;
  }>[];
}>;

/**
 * A stage ends after this many failures or runs. A draft is first tried with `round` numbers. Then it gets a `glance`, or a `search` if none
 * fails, and the best one gets its `rate`.
 */
const stages = {
  round: { failed: 2, runs: 3 },
  glance: { failed: 2, runs: 4 },
  search: { failed: 1, runs: 16 },
  rate: { failed: 5, runs: 20 },
} as const;
/** The search for steps without another failure gives up after this many drafts. */
const shorterMax = 16;

/** Writes the failure of a run as a test file for its environment, if that file fails too. Its rate comes from the text as written. @throws UsageError */
export async function exportTest(run: RepeatableRun, request: ExportTestRequest): Promise<ExportedTest> {
  const { path, system, runner, halfTime } = request;
  using lab = new Laboratory(request);
  const { profile } = await run.open(run.plan);
  const load = async (): Promise<TestedSystem> => system;
  const isSimulated = asksForVirtualTime(run.plan);
  const workers = isSimulated ? request.workers : 1;
  const first = await storedFailure(run.files);
  if (first === null) throw new UsageError(`there is nothing to test: ${run.files.directory} did not fail.`);
  const others = new SideFailures();
  const stored = isSimulated ? readExplained(run.files) : null;
  const explained =
    stored?.enough || !isSimulated
      ? stored
      : ((await explainStored(run, { ...request, deadline: halfTime }, others))?.explained ?? null);
  const wanted = (await storedFailure(run.files)) ?? first;
  const reached = readPlaces(run.files).map(({ place }) => place);
  const tried: Measured[] = [];
  const measure = async (one: Measured, enough: Rate, endsAtOther = false): Promise<Measured> => {
    const { draft, runs } = one;
    if (!tried.includes(one)) tried.push(one);
    const file = await openTestFile(path, { load, text: testFileText(draft) });
    const length = rateOf(one).failed >= enough.failed ? 0 : Math.max(0, enough.runs - runs.length);
    const jobs = Array.from({ length }, (_, at): Job<FileRun | null> => {
      const seed = runs.length + at + 1;
      return (unwanted) => fileRun(file, lab, { seed, recordsReach: true, unwanted });
    });
    for await (const ended of inOrder(jobs.values(), workers)) {
      if (ended === null) break;
      if (ended.error instanceof UsageError) throw ended.error;
      const { attempt, misses } = ended;
      const shown = shownViolation(attempt.violations ?? [], wanted);
      reached.push(...ended.reach.places.flatMap(({ place }) => (place.kind === 'call' ? place : [])));
      const own = new SideFailures();
      own.addOthers(attempt, [shown ?? wanted], '');
      runs.push({ misses, shown, other: own.all[0], failing: shown && ended.failing?.(shown) });
      lab.settle(
        attempt.directory,
        others.addOthers(attempt, [shown ?? wanted], 'It ran a draft of the regression test.'),
      );
      const holds = draft.options?.['races'] === undefined ? '' : ' and thread delays';
      const label = `draft ${tried.indexOf(one) + 1} with ${counted(file.steps.length, 'step')}${holds}, run ${runs.length}`;
      (runner.log ?? runner.say)(shortLine(`${label}: ${attemptText(attempt, shown ?? wanted)}`));
      if (rateOf(one).failed >= enough.failed || (endsAtOther && hasFailed(one) && otherOf(one) !== undefined)) break;
    }
    return one;
  };
  const glance = async (drafts: readonly Draft[]): Promise<Measured | undefined> => {
    const own: Measured[] = [];
    for (const draft of drafts) {
      // A long file is the last resort.
      if (own.some((one) => hasFailed(one) && draft.steps.length > 2 * one.draft.steps.length + 4)) continue;
      // Without the steps before it, the last one may lack the node at which it is aimed.
      if (isSpread(draft) && !(await opens(draft))) continue;
      const round = roundDraft(draft);
      const plain =
        round !== null && (await opens(round)) ? await measure({ draft: round, runs: [] }, stages.round) : null;
      if (plain !== null && rateOf(plain).failed >= stages.round.failed) return plain;
      const one = await measure({ draft, runs: [] }, stages.glance);
      if (rateOf(one).failed >= stages.glance.failed) return one;
      own.push(one);
    }
    // If a few runs cannot tell two drafts apart, the one that tries more moments is the better bet.
    const likeliest = own.toSorted((one, other) => Number(isSpread(other.draft)) - Number(isSpread(one.draft)));
    for (const one of likeliest) if (!own.some(hasFailed)) await measure(one, stages.search);
    return likeliest.find(hasFailed);
  };
  /** The draft if it provokes no other failure, or else a shorter one that does not. Undefined: none was found. */
  const withoutOthers = async (start: Measured): Promise<Measured | undefined> => {
    const isClean = (one: Measured): boolean => hasFailed(one) && otherOf(one) === undefined;
    if (isClean(await measure(start, stages.rate, true))) return start;
    const seen = new Set<string>();
    for (let queue = [...shorterDrafts(start.draft)]; queue.length > 0 && seen.size < shorterMax && !lab.isOver; ) {
      const draft = queue.shift() ?? start.draft;
      if (seen.has(JSON.stringify(draft)) || !(await opens(draft))) continue;
      seen.add(JSON.stringify(draft));
      const one = await measure({ draft, runs: [] }, stages.glance, true);
      if (isClean(one) && isClean(await measure(one, stages.rate, true))) return one;
      // It still has both failures, so its own shorter forms come next.
      if (hasFailed(one)) queue = [...shorterDrafts(draft), ...queue];
    }
    return undefined;
  };
  // A step may be aimed at the node of one that is gone.
  const opens = async (draft: Draft): Promise<boolean> => {
    try {
      await openTestFile(path, { load, text: testFileText(draft) });
      return true;
    } catch (error) {
      if (error instanceof UsageError) return false;
      throw error;
    }
  };

  // A run on real nodes takes long, so it gets only the drafts that there are, and no rounder or shorter ones.
  const onRealNodes = async (): Promise<Measured | undefined> => {
    for (const draft of await realDrafts(run, { path, system, kind: wanted.kind })) {
      const one = await measure({ draft, runs: [] }, stages.rate);
      if (hasFailed(one)) return one;
    }
    return undefined;
  };

  let best = await (isSimulated ? glance(await draftsOfRun(run, { path, system, explained })) : onRealNodes());
  if (best === undefined) {
    const count = counted(tried.flatMap(({ runs }) => runs).length, 'run');
    const advice = lab.isOver
      ? 'The time limit or Ctrl-C has stopped the search.'
      : 'If the program has changed, restore the one with the bug. Otherwise the bug is too rare for a regression test.';
    const sentence = `No file is written: the steps did not bring the failure back in ${count}. ${advice}`;
    return { version: 1, file: null, failed: null, sentence, warnings: [], otherFailures: others.all };
  }
  if (isSimulated) {
    best = (await glance(prunedDrafts(best, run.plan.nemesisIntervalMs))) ?? best;
    best = (await withoutOthers(best)) ?? best;
  }
  const failed = rateOf(await measure(best, stages.rate));
  const violations = best.runs.flatMap(({ shown }) => shown ?? []);
  const { sentence, exitWords } = violations.find((one) => one.kind === wanted.kind) ?? violations[0] ?? wanted;
  // Each run that was counted as the same failure has to be "the recorded way" for `retest`.
  const failure = [...new Set(tried.flatMap(({ runs }) => runs.flatMap(({ shown }) => shown?.kind ?? [])))];
  const reach = recordedReach(best.runs.flatMap(({ failing }) => failing ?? [])) ?? undefined;
  const other = otherOf(best);
  // Neither addition changes a run of this build.
  const steps = best.draft.steps.map((step) => ({
    ...step,
    at: step.at?.flatMap((text) => withSparePlace(text, reached)),
  }));
  const checks = failedChecks(run.files, profile.oracles?.allowedAssertions ?? []);
  const { plan } = (await openTestFile(path, { load, text: testFileText(best.draft) })).plan(0);
  mkdirSync(dirname(path), { recursive: true });
  // The file in a run is copied from there.
  const isInRun = existsSync(runFiles(dirname(path)).plan) && profile.isBundled !== true;
  const movable = isInRun && { system: portablePath(profile.source, dirname(path)) };
  storeWhole(
    path,
    testFileText(
      { ...best.draft, ...movable, steps, ...(checks.length > 0 && { checks }), failure, failed, reached: reach },
      { sentence, exitWords, explained, plan },
    ),
    { isExact: true },
  );
  return {
    version: 1,
    file: path,
    failed,
    sentence: `Wrote ${path}. It failed ${failed.failed} of ${counted(failed.runs, 'run')}, so a fix has to pass ${neededRuns(failed)}.`,
    warnings: [
      ...idleParts(best).flatMap((part, index) =>
        part === null ? [] : `Step ${index + 1} took no effect in those runs. Edit it, or a fix will end unknown.`,
      ),
      ...(other === undefined
        ? []
        : [
            `${isSimulated ? 'No shorter steps were found that avoid' : 'The steps also provoke'} another failure, so the test needs a fix of that too: ${other.sentence}`,
          ]),
    ],
    otherFailures: others.all,
  };
}

export function exportedTestText({ file, sentence, warnings, otherFailures }: ExportedTest): string {
  return oneScreen([
    [
      { items: [sentence] },
      { label: 'Warning', items: warnings.map(withShortNames), itemsMin: 3 },
      ...otherFailuresParts(otherFailures),
      {
        label: 'Reproduce',
        items: file === null ? [] : [`npx ballotproof retest ${shellQuoted(file)}`],
        isToCopy: true,
      },
    ],
  ]);
}

/** The file that `shrink` has left in the run, and then its whole plan. */
async function realDrafts(
  run: RepeatableRun,
  { path, system, kind }: Readonly<{ path: string; system: TestedSystem; kind: string }>,
): Promise<readonly Draft[]> {
  const whole = await wholeRunDraft(run, system, path);
  const own = testPathFor(run.files, kind);
  const shrunk = mayReplace(own) ? readTestFile(own) : null;
  const steps = (shrunk?.steps ?? []).map((step) => (typeof step === 'string' ? { fault: step } : step));
  const isSmaller = steps.length < whole.steps.length || shrunk?.whole !== whole.whole;
  if (shrunk === null || !isSmaller || shrunk.environment !== whole.environment) return [whole];
  return [{ ...shrunk, system: whole.system, steps }, whole];
}

/** The same lost write is a stale read under one seed, and a lost update under another. */
function shownViolation(all: readonly Violation[], wanted: Violation & WantedViolation): Violation | undefined {
  const isWrongData = ({ family }: Violation): boolean => family === 'data' && wanted.family === 'data';
  return all.find((one) => isSameViolation(wanted, one)) ?? all.find(isWrongData);
}

function rateOf({ runs }: Measured): Rate {
  return { failed: runs.filter(({ shown }) => shown !== undefined).length, runs: runs.length };
}

function otherOf({ runs }: Measured): SideFailure | undefined {
  return runs.find(({ other }) => other !== undefined)?.other;
}

function hasFailed(one: Measured): boolean {
  return rateOf(one).failed > 0;
}

/** For each step, the part that was in vain in every run; null: there is none. An action gets no answer from a node that it crashes. */
function idleParts({ draft, runs }: Measured): readonly ('event' | 'fault' | null)[] {
  return draft.steps.map(({ fault, at }, index) => {
    const parts = runs.map(({ misses }) => misses[index]?.of);
    if (parts.includes(undefined)) return null;
    if (parts.includes('event')) return 'event';
    const isAction = at === undefined && isDeclared(kindOfWord(fault.split(/[:@=]/)[0] ?? '') ?? 'action');
    return parts.includes('fault') && !isAction ? 'fault' : null;
  });
}

/** The draft without the events and faults that never came, because no fix could pass with them. None: it has no such parts. */
function prunedDrafts(measured: Measured, intervalMs: number): readonly Draft[] {
  const { draft } = measured;
  const idle = idleParts(measured);
  if (idle.every((part) => part === null)) return [];
  const steps = draft.steps.map((step, index): WrittenStep => {
    const { when, by, times, within, after, ...uncued } = step;
    const { aim, afterHeal, wait, writes } = step;
    if (idle[index] === 'fault')
      return { fault: noFault, aim, afterHeal, wait, when, by, times, within, after, writes };
    if (idle[index] !== 'event') return step;
    const fault = step.fault.replaceAll(/(?<=[@ >])that\b/g, 'same');
    return {
      ...uncued,
      fault,
      aim: aim === 'that' ? undefined : aim,
      wait: (wait ?? 0) + (within ?? usual.within * intervalMs),
    };
  });
  const tidy = withoutEmptySteps(steps);
  return (tidy.length === steps.length ? [steps] : [tidy, steps]).map((own) => ({ ...draft, steps: own }));
}
