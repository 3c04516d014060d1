import { resolve } from 'node:path';
import { lacksRoom, sourceCommit, storeFull } from '#foundation';
import type { PlannedTest } from '#harness/plan';
import { addToIndex, type WrittenReport, writeReport } from '#harness/report';
import { type ExecutedRun, executeRun, type RunOptions } from './execute-run.ts';

export type ReportedRun = ExecutedRun & WrittenReport;

/** Executes a plan and writes its report: step 10 of "A run in ten steps". @throws the errors of `executeRun` */
export async function runAndReport(test: PlannedTest, options: RunOptions): Promise<ReportedRun> {
  const { hasPages = true } = options;
  try {
    const { judgement, files } = await executeRun(test, options);
    const report = await writeReport({ files, profile: test.profile, hasPages }, judgement, await sourceCommit());
    addToIndex(resolve(options.store), report.results);
    return { judgement, files, ...report };
  } catch (error) {
    throw (lacksRoom(error) ? storeFull(options.store, error) : null) ?? error;
  }
}
