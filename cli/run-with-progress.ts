import type { PlannedTest } from '#harness/plan';
import { type ReportedRun, type RunOptions, runAndReport } from '#harness/runner';
import { showProgress } from './show-progress.ts';

export type ShownRun = Omit<RunOptions, 'stop' | 'abandon'> &
  Readonly<{ interrupts: Pick<RunOptions, 'stop' | 'abandon'> }>;

/** `runAndReport`, with its progress on the terminal. */
export async function runWithProgress(
  test: PlannedTest,
  { interrupts, observe, ...options }: ShownRun,
): Promise<ReportedRun> {
  await using view = showProgress();
  return await runAndReport(test, {
    ...options,
    stop: interrupts.stop,
    abandon: interrupts.abandon,
    observe: (event) => {
      view.take(event);
      observe?.(event);
    },
  });
}
