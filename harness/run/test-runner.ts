import type { PlannedTest } from '#harness/plan';
import type { RunOptions } from './execute-run.ts';
import type { ReportedRun } from './run-and-report.ts';

/** How far a job is. Each field stays until it is given again. */
export type JobProgress = Readonly<{
  /** The present step, or the latest result. */
  doing?: string;
  /** More about that step, the most telling first. The line has those that fit, and the next step drops them. */
  details?: readonly string[];
  /** From now on; null: there is none. */
  timeLimitMs?: number | null;
  /** What it has so far, in a few words, because they share one line with the present step. They replace the count of runs. */
  results?: readonly string[];
}>;

/** Performs the runs of a job that needs several, such as reproducing a finding. Its owner decides how progress is shown. */
export type TestRunner = Readonly<{
  /** Once it is aborted, the current run ends early and the job starts no other. */
  stop: AbortSignal;
  /** Receives lines that the user has to see. */
  say: (line: string) => void;
  /** Receives a line for each step. A terminal shows only the latest (default: `say`). */
  log?: (line: string) => void;
  show?: (progress: JobProgress) => void;
  /** @throws like `runAndReport` */
  run: (
    test: PlannedTest,
    options?: Partial<
      Pick<RunOptions, 'store' | 'environment' | 'observe' | 'abandon' | 'timeUp' | 'hasPages' | 'onRunner'>
    >,
  ) => Promise<ReportedRun>;
}>;
