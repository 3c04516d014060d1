import { strongestVerdict, type VerdictKind } from '#checker';
import { counted, inOrder, type Job, shellQuoted, UsageError, visibleText } from '#foundation';
import type { Violation } from '../failure/violation.ts';
import type { ReportedRun } from '../runner/run-and-report.ts';
import { Laboratory, type LaboratoryContext } from '../search/laboratory/laboratory.ts';
import { attemptText } from '../search/laboratory/tally.ts';
import { type FileRun, fileRun } from './file-run.ts';
import { doubtAbout, neededRuns } from './file-verdict.ts';
import type { OpenTestFile } from './open-test-file.ts';
import { rebuiltPlaces } from './written-place.ts';

/** `seed`: that of the first run. `runs` null: as many as the recorded rate needs. `onFailure` gets the run that fails the test. */
export type TestFileContext = LaboratoryContext &
  Readonly<{
    seed: number;
    runs: number | null;
    workers: number;
    /** Whether the last run of a test that passes is kept (default: false). */
    keepsPass?: boolean;
    onFailure?(run: ReportedRun): Promise<void>;
  }>;

/** One file in the output of `retest --json`. */
export type TestedFile = Readonly<{
  file: string;
  verdict: VerdictKind;
  sentence: string;
  runs: number;
  /** The number of the step that took no effect; null: there is none. */
  step: number | null;
  violations: readonly (Pick<Violation, 'kind' | 'sentence'> & Readonly<{ isRecorded: boolean }>)[];
  /** The places of this build that stood for written ones, as sentences. */
  notes: readonly string[];
  /** The run that explains the verdict; null: there is none. */
  directory: string | null;
}>;

/** Runs a test file until a run has a violation, or enough have passed. @throws UsageError if the system cannot run here; StoreFull */
export async function runTestFile(file: OpenTestFile, context: TestFileContext): Promise<TestedFile> {
  const { runner, workers, keepsPass = false } = context;
  using lab = new Laboratory(context);
  const places = new Map<number, readonly string[]>();
  const all: FileRun[] = [];
  /** The runs since the places have last changed. */
  let counting: FileRun[] = [];
  let shown: FileRun | null = null;
  const unstruck = (): readonly number[] =>
    file.steps.flatMap(({ at }, index) =>
      at !== undefined && !places.has(index) && all.every(({ misses }) => misses[index] !== null) ? index : [],
    );
  // If several places take turns, only one of them may have the bug.
  const needed = (): number =>
    context.runs ?? neededRuns(file.failed) * Math.max(1, ...[...places.values()].map(({ length }) => length));
  const isDone = (): boolean =>
    shown?.attempt.verdict === 'invalid' ||
    // Nodes that do not start, or refuse the first request, do that under any seed.
    shown?.error instanceof UsageError ||
    counting.length >= 2 * needed() ||
    doubtAbout(file, counting, needed()) === null;
  while (!lab.isOver && !isDone()) {
    // Until each place is found, a run decides the plan of the next one.
    const length = unstruck().length > 0 ? 1 : Math.max(1, needed() - counting.length);
    const jobs = Array.from({ length }, (_, at): Job<FileRun | null> => {
      const seed = context.seed + all.length + at;
      return (unwanted) => fileRun(file, lab, { seed, places, unwanted });
    });
    runner.show?.({ doing: file.path });
    for await (const run of inOrder(jobs.values(), workers)) {
      if (run === null) break;
      const { attempt, misses } = run;
      for (const list of [all, counting]) list.push({ ...run, judged: null });
      (runner.log ?? runner.say)(visibleText(`${file.path}, run ${all.length}: ${attemptText(attempt, null)}`));
      const isTelling = keepsPass || attempt.verdict !== 'valid' || misses.some((miss) => miss !== null);
      lab.settle((isTelling ? shown : run)?.attempt.directory ?? null, false);
      if (isTelling) shown = run;
      if (isDone()) break;
    }
    for (const index of shown?.attempt.verdict === 'invalid' ? [] : unstruck()) {
      const { at = [] } = file.steps[index] ?? {};
      const reached = all.flatMap((run) => run.reached);
      const local = at.flatMap((text) => rebuiltPlaces(text, reached));
      if (local.every((text) => text === at[0])) continue;
      places.set(index, local);
      counting = [];
    }
  }

  const notes = [...places].map(
    ([index, local]) => `In this build, step ${index + 1} waited at ${local.map((text) => `"${text}"`).join(' or ')}.`,
  );
  const doubt = doubtAbout(file, counting, needed());
  const hasPassed = shown?.attempt.verdict !== 'invalid' && doubt === null;
  const directory = hasPassed && !keepsPass ? null : (shown?.attempt.directory ?? null);
  lab.settle(directory, true);
  const result = { file: file.path, runs: all.length, step: null, violations: [], notes, directory };
  if (hasPassed) {
    const before = file.failed === null ? '' : `; with the bug, ${file.failed.failed} of ${file.failed.runs} failed`;
    return { ...result, verdict: 'valid', sentence: `no violation in ${counted(counting.length, 'run')}${before}` };
  }
  if (shown?.attempt.verdict !== 'invalid') return { ...result, verdict: 'unknown', sentence: '', ...doubt };
  if (shown.judged !== null) await context.onFailure?.(shown.judged);
  const violations = (shown.attempt.violations ?? []).map(({ kind, earlierKinds = [], sentence }) => ({
    kind,
    sentence,
    isRecorded: [kind, ...earlierKinds].some((one) => one === file.failure),
  }));
  const isRecorded = violations.some((one) => one.isRecorded);
  const how = file.failure === null ? '' : isRecorded ? ' in the recorded way' : ', but not in the recorded way';
  return { ...result, verdict: 'invalid', sentence: `run ${all.length} failed${how}`, violations };
}

export function testedFileText({ file, verdict, sentence, violations, notes, step, directory }: TestedFile): string {
  const details = [
    ...violations.map((violation) => violation.sentence),
    ...notes,
    ...(step === null || directory === null ? [] : ['If the code has changed, edit the step.']),
    ...(directory === null ? [] : [`Repeat: npx ballotproof replay ${shellQuoted(directory)}`]),
  ];
  return visibleText(`${[`${verdict.toUpperCase()}: ${file}: ${sentence}.`, ...details].join('\n  ')}\n`);
}

/** The verdict on several files. */
export function testedFilesSummary(files: readonly TestedFile[]): Readonly<{ verdict: VerdictKind; sentence: string }> {
  const count = (wanted: VerdictKind): number => files.filter(({ verdict }) => verdict === wanted).length;
  return {
    verdict: strongestVerdict(files.map(({ verdict }) => verdict)),
    sentence: `of ${counted(files.length, 'test file')}, ${count('valid')} passed, ${count('invalid')} failed and ${count('unknown')} ended unknown`,
  };
}
