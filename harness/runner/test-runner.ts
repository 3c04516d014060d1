import { type PlannedTest } from '../plan/tested-system.ts';
import type { RunOptions } from './execute-run.ts';
import { type ReportedRun } from './run-and-report.ts';

/** Performs the runs of a job that needs several, such as reproducing a finding. Its owner decides how progress is shown. */
export type TestRunner = Readonly<{
  /** Once it is aborted, the current run ends early and the job starts no other. */
  stop: AbortSignal;
  /** Receives lines of progress. */
  say: (line: string) => void;
  /** @throws like `runAndReport` */
  run: (
    test: PlannedTest,
    options?: Partial<Pick<RunOptions, 'store' | 'environment' | 'observe' | 'abandon'>>,
  ) => Promise<ReportedRun>;
}>;
