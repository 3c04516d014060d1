import { basename } from 'node:path';
import type { VerdictKind } from '#checker';
import { counted, inOrder, type Job, type Reason, type ReasonId, UsageError } from '#foundation';
import {
  anyFault,
  type ClockSpread,
  type CommandEvidence,
  type CommandVerdict,
  doubtFields,
  type Evidence,
  effectSubject,
  type Finding,
  isBeyondBounds,
  partSubject,
  spreadSentence,
  untestedOf,
  type Violation,
  verdictOf,
} from '#harness/judge';
import type { ReportedRun } from '#harness/run';
import type { KnownBug } from '#interfaces';
import { shortLine } from '../lab/answer-parts.ts';
import { Laboratory, type LaboratoryContext } from '../lab/laboratory.ts';
import type { SideFailure } from '../lab/side-failures.ts';
import { attemptText } from '../lab/tally.ts';
import { doubtHeadline, type Headline, headlineText, untestedText } from '../lab/verdict-text.ts';
import type { Reach } from '../retest/reach/reach.ts';
import { rebuiltPlaces } from '../retest/reach/written-place.ts';
import { isExcused, retestFindings } from '../retest/retest-findings.ts';
import { unsortedFindings } from '../triage/findings-of-run.ts';
import { instructions } from './file-header.ts';
import { type FileRun, type FileRunRequest, fileRun } from './file-run.ts';
import {
  fileEvidence,
  hasBug,
  isRecorded,
  mayHideRecorded,
  neededRuns,
  passSubject,
  spoilingSteps,
  stepWords,
} from './file-verdict.ts';
import type { OpenTestFile } from './open-test-file.ts';

/** `seed`: that of the first run. `runs` null: as many as the recorded rate needs. `onFailure` gets the run that fails the test. */
export type TestFileContext = LaboratoryContext &
  Readonly<{
    seed: number;
    runs: number | null;
    workers: number;
    /** The bugs that do not fail the test, unless the file records them (default: none). */
    known?: readonly KnownBug[];
    /** Why the file cannot pass, even if its runs show all that it wants (default: none). */
    doubts?: readonly Reason[];
    /** As in `TriageParts` (default: false). */
    namesTriggers?: boolean;
    /** Whether the last run of a test that passes is kept (default: false). */
    keepsPass?: boolean;
    /** Gets all findings so far, before a failure is announced and again when it is sorted. */
    onFindings?(findings: readonly Finding[]): void;
    onRead?: FileRunRequest['onRead'];
    onFailure?(run: ReportedRun): Promise<void>;
    onEnd?(shown: CommandEvidence): Promise<void>;
  }>;

/** One file in the output of `retest --json`. */
export type TestedFile = Readonly<{
  file: string;
  verdict: VerdictKind;
  sentence: string;
  /** Why it is `unknown`. */
  reasonId?: ReasonId | undefined;
  /** The parts of `sentence` (default: it has only one). */
  headline?: Headline;
  /** The parts of `sentence` that say what a pass has not shown. */
  limits: readonly string[];
  /** The fault of each step, with its place. A scene has none. */
  steps: readonly string[];
  runs: number;
  /** The number of the step that took no effect; null: there is none. */
  step: number | null;
  violations: readonly (Pick<Violation, 'kind' | 'sentence' | 'exitWords'> & Readonly<{ isRecorded: boolean }>)[];
  /** Whether the failing run had all steps, and only violations that cannot hide the recorded one (default: false). */
  lacksRecorded?: true;
  /** Each failure once, with its fingerprint and its standing. The known ones come last. */
  findings: readonly Finding[];
  /** The clocks that went beyond their stated limit, and the places of this build that stood for written ones, as sentences. */
  notes: readonly string[];
  /** What the runs on its own system have reached. Only an `unknown` file that lacks this key has it. */
  reached?: Reach;
  /** The first run of each other kind of failure of the old program. Absent: none. */
  otherFailures?: readonly SideFailure[];
  /** The run that explains the verdict; null: there is none. */
  directory: string | null;
}>;

/** Known bugs may spoil this many runs for each that has to pass. */
const spoiledPerNeeded = 4;

/** Runs a test file until a run has a new violation, or enough have passed. @throws UsageError if the system cannot run here; StoreFull */
export async function runTestFile(file: OpenTestFile, context: TestFileContext): Promise<TestedFile> {
  const { runner, known = [], keepsPass = false } = context;
  const workers = file.isSimulated ? context.workers : 1;
  using lab = new Laboratory(context);
  const listed = known.map(({ fingerprint }) => fingerprint);
  const places = new Map<number, readonly string[]>();
  const all: FileRun[] = [];
  const findings: Finding[] = [];
  /** The runs since the places have last changed. */
  let counting: FileRun[] = [];
  let shown: FileRun | null = null;
  let beyondBounds: ClockSpread | null = null;
  let isTimeUp = false;
  const unstruck = (): readonly number[] =>
    file.steps.flatMap(({ at }, index) =>
      at !== undefined && !places.has(index) && all.every(({ misses }) => misses[index] !== null) ? index : [],
    );
  // If several places take turns, only one of them may have the bug.
  const needed = (): number =>
    (context.runs ?? neededRuns(file.failed)) * Math.max(1, ...[...places.values()].map(({ length }) => length));
  const hasItsBug = ({ attempt }: FileRun): boolean =>
    attempt.violations?.some((one) => isRecorded(file, one)) === true;
  const judge = (doubts: readonly Reason[] = []): CommandEvidence & CommandVerdict => {
    const { wanted, evidence: sum } = fileEvidence(file, counting, needed(), isTimeUp);
    const { complaint, complaintId } = all.find((run) => run.evidence.complaint !== null)?.evidence ?? sum;
    const evidence = { ...sum, complaint, complaintId };
    const own = all.some(hasItsBug) ? [{ standing: 'new' } as const] : [];
    const shownSoFar = { wanted, evidence, ...(doubts.length > 0 && doubtFields(doubts)) };
    return { ...shownSoFar, ...verdictOf({ ...shownSoFar, findings: [...own, ...findings], known }) };
  };
  const isDone = (): boolean => {
    const { verdict, reason, evidence } = judge();
    const { passed, failed, inconclusive } = evidence.runs;
    // No further run can make these green, but one may still find the bug.
    const isLost =
      reason.kind === 'complaint' ||
      reason.kind === 'undecided' ||
      (hasBug(file) && spoilingSteps(file, counting, needed()).length > 0);
    return (
      verdict !== 'unknown' ||
      // Nodes that do not start, or refuse the first request, do that under any seed.
      all.at(-1)?.error instanceof UsageError ||
      passed + inconclusive >= (isLost ? 1 : 2) * needed() ||
      failed >= (spoiledPerNeeded + file.steps.length) * needed() + file.steps.length
    );
  };
  while (!lab.isOver && !isDone()) {
    const muted = spoilingSteps(file, counting, needed());
    // Until each place is found, a run decides the plan of the next one.
    const length = unstruck().length > 0 ? 1 : needed();
    const jobs = Array.from({ length }, (_, at): Job<FileRun | null> => {
      const seed = context.seed + all.length + at;
      return (unwanted) => fileRun(file, lab, { seed, places, muted, onRead: context.onRead, unwanted });
    });
    runner.show?.({ doing: file.path });
    for await (const run of inOrder(jobs.values(), workers)) {
      if (run === null) break;
      const { attempt, misses, evidence } = run;
      const spread = run.judged?.judgement.facts.clockSpread;
      if (spread !== undefined && isBeyondBounds(spread)) beyondBounds = spread;
      const unsorted = run.judged === null ? [] : unsortedFindings(run.judged, listed);
      if (unsorted.length > 0) context.onFindings?.([...findings, ...unsorted]);
      (runner.log ?? runner.say)(
        shortLine(`${basename(file.path)}, run ${all.length + 1}: ${attemptText(attempt, null)}`),
      );
      const own = await retestFindings(run, { ...context, known, open: async (plan) => file.system.open(plan) });
      const fresh = own.filter(
        (one) => !findings.some((old) => old.fingerprint === one.fingerprint && old.standing === one.standing),
      );
      findings.push(...fresh);
      if (unsorted.length > 0) context.onFindings?.(findings);
      for (const list of [all, counting]) list.push({ ...run, judged: null });
      if (fresh.length > 0) lab.settle(attempt.directory, true);
      // The run of the first complaint explains the verdict, unless a violation follows.
      const isTelling =
        attempt.verdict === 'invalid'
          ? hasItsBug(run) || !own.every(isExcused)
          : (shown?.evidence.complaint ?? null) === null &&
            (keepsPass ||
              evidence.runs.passed === 0 ||
              misses.some((miss, at) => miss !== null && !muted.includes(at)));
      lab.settle((isTelling ? shown : run)?.attempt.directory ?? null, false);
      if (isTelling) shown = run;
      if (isDone() || spoilingSteps(file, counting, needed()).length > muted.length) break;
    }
    for (const index of judge().verdict === 'invalid' ? [] : unstruck()) {
      const { at = [] } = file.steps[index] ?? {};
      const reached = all.flatMap(({ reach }) => reach.places.map(({ place }) => place));
      const local = at.flatMap((text) => rebuiltPlaces(text, reached));
      if (local.every((text) => text === at[0])) continue;
      places.set(index, local);
      counting = [];
    }
  }

  isTimeUp = lab.isTimeUp && !isDone();
  const ofPlaces = [...places].map(
    ([index, local]) => `In this build, step ${index + 1} waited at ${local.map((text) => `"${text}"`).join(' or ')}.`,
  );
  const notes = [...(beyondBounds === null ? [] : [spreadSentence(beyondBounds)]), ...ofPlaces];
  // What the runs lack says more than these doubts.
  const doubts = judge().verdict === 'valid' ? (context.doubts ?? []) : [];
  const judged = judge(doubts);
  const { verdict, wanted, evidence, reason } = judged;
  await context.onEnd?.({ wanted, evidence, ...(doubts.length > 0 && doubtFields(doubts)) });
  const directory = verdict === 'valid' && !keepsPass ? null : (shown?.attempt.directory ?? null);
  lab.settle(directory, true);
  const sorted = findings.toSorted((one, other) => Number(isExcused(one)) - Number(isExcused(other)));
  const { plan, owners } = file.plan(context.seed);
  const result = {
    file: file.path,
    verdict,
    reasonId: judged.reasonId,
    limits: [],
    steps: owners === null ? [] : instructions(plan, file.steps.length, file.failure[0]),
    runs: all.length,
    step: null,
    violations: [],
    findings: sorted,
    notes,
    directory,
  };
  if (verdict === 'valid') return { ...result, ...passWords(file, judged, evidence) };
  if (verdict === 'unknown') {
    const isIdle = (index: number): boolean =>
      reason.kind === 'missing' &&
      reason.proof.excuses.length === 0 &&
      judged.reasonId !== 'unfinishedRetest' &&
      [partSubject, effectSubject].some((subject) => subject(stepWords(file, index)) === reason.proof.subject) &&
      counting.some(({ misses }) => misses[index] !== null);
    const index = [...file.steps.keys()].find(isIdle);
    const headline = unknownHeadline(judged, evidence);
    return { ...result, sentence: headlineText(headline), headline, step: index === undefined ? null : index + 1 };
  }
  if (shown?.judged) await context.onFailure?.(shown.judged);
  const violations = (shown?.attempt.violations ?? []).map((one) => ({
    kind: one.kind,
    sentence: one.sentence,
    exitWords: one.exitWords,
    isRecorded: isRecorded(file, one),
  }));
  const isSame = violations.some((one) => one.isRecorded);
  const how = file.failure.length === 0 ? '' : isSame ? ' in the recorded way' : ', but not in the recorded way';
  const isWhole = shown?.misses.every((miss) => miss === null) === true && shown.evidence.complaint === null;
  const lacks = isWhole && !mayHideRecorded(file, shown?.attempt.violations ?? []);
  return { ...result, sentence: `run ${all.length} failed${how}`, violations, ...(lacks && { lacksRecorded: true }) };
}

/** A file that has had no run. */
export function untestedFile(file: string): TestedFile {
  const nothing = { limits: [], steps: [], violations: [], findings: [], notes: [] };
  return { file, verdict: 'unknown', sentence: '', runs: 0, step: null, directory: null, ...nothing };
}

function passWords(
  file: OpenTestFile,
  { missing }: CommandVerdict,
  { runs }: Evidence,
): Pick<TestedFile, 'sentence' | 'headline' | 'limits'> {
  const { failed } = file;
  const limits = [untestedText(missing) ?? []].flat();
  const rate = failed === null ? '' : `; with the bug, ${failed.failed} of ${failed.runs} failed`;
  const headline = { head: `no violation in ${counted(runs.passed, 'run')}${rate}`, untested: untestedOf(missing) };
  return { sentence: headlineText(headline), headline, limits };
}

function unknownHeadline(judged: CommandVerdict, evidence: Evidence): Headline {
  const { reason, missing } = judged;
  const excused = missing.filter(({ excuses }) => excuses.length > 0);
  const ofSteps = excused.filter(({ subject }) => subject !== anyFault && subject !== passSubject);
  if (reason.kind !== 'missing') return doubtHeadline({ ...judged, missing: ofSteps }, evidence);
  if (reason.proof.excuses.length === 0) return { head: reason.proof.why.replace(/\.$/, '') };
  return { head: untestedText(ofSteps.length > 0 ? ofSteps : excused) ?? '' };
}
