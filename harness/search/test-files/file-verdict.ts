/** What a test file has to show, and what each of its runs has shown. `verdictOf` compares the two. Pure. */
import { counted, type Reason, type ReasonId } from '#foundation';
import type { CommandEvidence, Evidence, Violation, WantedProof } from '#harness/judge';
import { anyFault, effectSubject, faultSubject, heldThreads, noEvidence, partSubject, together } from '#harness/judge';
import { isSameViolation } from '../lab/related-violations.ts';
import { type RunReach, reachProofs, reachShown } from '../retest/reach/reach.ts';
import type { Rate } from '../triage/failure-rates.ts';
import type { OpenTestFile } from './open-test-file.ts';
import type { Miss } from './step-effects.ts';
import { noFault } from './test-file.ts';

type Demands = Pick<OpenTestFile, 'steps' | 'checks' | 'failure' | 'failed' | 'reached'>;
type Misses = readonly (Miss | null)[];

/** `misses`: one for each step. `suspect`: the index of the last step before a violation that has spoiled the run; null: there is none. */
export type SeenRun = Readonly<{ misses: Misses; reach: RunReach; evidence: Evidence; suspect: number | null }>;

const missedChanceMax = 0.01;
const runs = { least: 3, withoutRate: 10, beforeMuting: 2 } as const;
/** Each run that passes shows it. */
export const passSubject: string = partSubject('enough runs');
const wholeSubject = partSubject('all steps in one run');
const unknownReach: WantedProof = {
  subject: partSubject('whether the runs reach the code of the bug'),
  isRequired: false,
  why: 'the file lacks "reached", which "export --test" records',
};

/** The passes of a file with a bug prove nothing while nobody knows how often that bug shows. */
export const noRate: Reason = {
  id: 'tooRare',
  sentence: 'no run has failed, but that may be luck, because it is not known how often this file fails with the bug',
};

/** The runs after which the bug would have shown in 99 of 100 tests. A rate from few runs may be luck, so Laplace's rule corrects it. */
export function neededRuns(rate: Rate | null, missedMax: number = missedChanceMax): number {
  if (rate === null) return runs.withoutRate;
  let count = 0;
  for (let missed = 1; missed > missedMax; count++)
    missed *= (rate.runs - rate.failed + 1 + count) / (rate.runs + 2 + count);
  return Math.max(runs.least, count);
}

/** Whether a violation is one that the file records. */
export function isRecorded({ failure }: Pick<Demands, 'failure'>, violation: Violation): boolean {
  return failure.some((kind) => isSameViolation({ kind, check: '', place: kind }, violation));
}

/** Wrong data is found after the run, so it cannot keep a node from crashing. Any other violation may end a run or a check early. */
export function mayHideRecorded({ failure }: Pick<Demands, 'failure'>, violations: readonly Violation[]): boolean {
  const isCrash = failure.length > 0 && failure.every((kind) => /^(?:\S+: )?crash /.test(kind));
  return !isCrash || violations.some(({ family, isCustom }) => family !== 'data' || isCustom === true);
}

/** Whether the file records a bug, but not how often it shows. A scene plays each message as it is written, so it needs no rate. */
export function lacksRate(file: Pick<OpenTestFile, 'failure' | 'failed' | 'plan'>): boolean {
  return file.failure.length > 0 && file.failed === null && file.plan(0).owners !== null;
}

/** Whether the file is the test of a bug, and not only a list of steps. */
export function hasBug({ failure, failed }: Pick<Demands, 'failure' | 'failed'>): boolean {
  return failure.length > 0 || failed !== null;
}

/** The subjects that a run shows if it passes. `made`: those `checks` of the file that it has made. */
export function subjectsOfPass(
  file: Demands,
  run: Pick<SeenRun, 'misses' | 'reach'> & Readonly<{ muted: readonly number[]; made: readonly string[] }>,
): readonly string[] {
  const { misses, muted, reach, made } = run;
  const hasFault = file.steps.some(({ fault }, index) => fault !== noFault && misses[index] === null);
  return [
    passSubject,
    ...effectiveSteps(file, misses).map(partSubject),
    ...(hasFault ? [anyFault] : []),
    ...(misses.every((miss, index) => miss === null || muted.includes(index)) ? [wholeSubject] : []),
    ...made.map(listedCheck),
    ...reachShown(file.reached ?? {}, reach),
  ];
}

/** The evidence of a run, in which the steps of the file take the place of the kinds of faults. */
export function evidenceOfFileRun(file: Demands, ofRun: Evidence, misses: Misses): Evidence {
  const isJudged = ofRun.runs.passed + ofRun.runs.failed > 0;
  const effects = isJudged ? effectiveSteps(file, misses).map((step) => [effectSubject(step), 1]) : [];
  const wanted = ofRun.wanted.filter(({ subject }) => !subject.startsWith(faultSubject('')) && subject !== heldThreads);
  return together([
    { ...ofRun, wanted },
    { ...noEvidence, shown: Object.fromEntries(effects) },
  ]);
}

/**
 * What the file wants, which no known bug changes, and the sum of its runs. Each `why` of a required proof is a whole sentence. `isTimeUp`: the
 * time limit has kept further runs from being made.
 */
export function fileEvidence(
  file: Demands,
  all: readonly SeenRun[],
  needed: number,
  isTimeUp = false,
): CommandEvidence {
  const { steps, checks, reached } = file;
  const evidence = together(all.map((run) => run.evidence));
  const passed = all.filter((run) => run.evidence.runs.passed > 0);
  const least = wholeMin(file, needed);
  const { inconclusive, failed } = evidence.runs;
  // If most runs have no verdict, `verdictOf` names that before any proof.
  const { id: tooFewId, sentence: tooFew }: Reason =
    evidence.doubt === null || isTimeUp
      ? cutShort(isTimeUp, `after ${passed.length} of ${counted(needed, 'run')}`)
      : {
          id: evidence.doubtId ?? 'manyUnknownRuns',
          sentence: `${inconclusive} of ${counted(all.length, 'run')} ended unknown: ${evidence.doubt.replace(/\.$/, '')}`,
        };
  const ofSteps = steps
    .map((_, index) => ({ index, misses: all.flatMap(({ misses }) => misses[index] ?? []) }))
    .toSorted((one, other) => other.misses.length - one.misses.length)
    .flatMap(({ index, misses: [miss, ...more] }): readonly WantedProof[] => {
      const step = stepWords(file, index);
      // A step that takes effect now and then only needs its further runs.
      const isIdle = miss !== undefined && !(isTimeUp && passed.length < needed && more.length + 1 < all.length);
      const why = isIdle
        ? `${step} took no effect in ${more.length + 1} of ${counted(all.length, 'run')}: ${miss.why}`
        : tooFew;
      const id = isIdle ? 'idleStep' : tooFewId;
      const isHindered = all.some(({ suspect }) => suspect === index);
      const survived = { ...required(partSubject(step), id, why, least), isHindered };
      return hasBug(file)
        ? [survived]
        : [required(effectSubject(step), id, why, least), { ...survived, isRequired: false, runs: 1 }];
    });
  const hasFault = steps.some(({ fault }) => fault !== noFault);
  const wanted = [
    ...ofSteps,
    { ...required(passSubject, tooFewId, tooFew, needed), isHindered: failed > 0 },
    ...(hasFault
      ? [{ ...required(anyFault, 'noEffectiveFault', 'no run has passed with a fault'), isHindered: failed > 0 }]
      : []),
    required(wholeSubject, 'idleStep', `fewer than ${counted(least, 'run')} had all steps take effect`, least),
    ...checks.map((check) =>
      required(
        listedCheck(check),
        'provesLess',
        `no run made the check "${check}", which the file lists under "checks"`,
      ),
    ),
    ...(hasBug(file) && reached === null ? [unknownReach] : []),
    // The failing runs were few, so a place that all of them had may still be missed now and then.
    ...reachProofs(
      reached ?? {},
      passed.map(({ reach }) => reach),
      Math.ceil(least / 2),
    ),
  ];
  return { wanted, evidence };
}

/** Why a retest has not made all its runs: its time limit, or else a signal. `when` ends the sentence. */
export function cutShort(isTimeUp: boolean, when: string): Reason {
  return isTimeUp
    ? { id: 'unfinishedRetest', sentence: `its time limit came ${when}` }
    : { id: 'cancelled', sentence: `it was stopped ${when}` };
}

/** The indexes of the steps after which runs have failed again and again, and that no run has survived. Later runs leave them out. */
export function spoilingSteps(file: Demands, all: readonly SeenRun[], needed: number): readonly number[] {
  const enough = Math.max(runs.beforeMuting, wholeMin(file, needed));
  return [...file.steps.keys()].filter(
    (index) =>
      all.filter(({ suspect }) => suspect === index).length >= enough &&
      !all.some(({ evidence, misses }) => evidence.runs.passed > 0 && misses[index] === null),
  );
}

/** Such as `step 2 (kill@db)`. */
export function stepWords({ steps }: Pick<Demands, 'steps'>, index: number): string {
  return `step ${index + 1} (${steps[index]?.fault})`;
}

function required(subject: string, reasonId: ReasonId, why: string, runs = 1): WantedProof {
  return { subject, isRequired: true, why, reasonId, runs };
}

/** With the bug, all steps took effect at least as often as the test failed. */
function wholeMin({ failed }: Demands, needed: number): number {
  return Math.ceil(needed * (failed === null ? 1 / 2 : failed.failed / failed.runs));
}

function effectiveSteps(file: Demands, misses: Misses): readonly string[] {
  return misses.flatMap((miss, index) => (miss === null ? stepWords(file, index) : []));
}

function listedCheck(check: string): string {
  return partSubject(`the check "${check}"`);
}
