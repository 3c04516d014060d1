import { basename } from 'node:path';
import { inOrder, type Job, OperatingError, StoreFull } from '#foundation';
import { shortLine } from '../lab/answer-parts.ts';
import { Laboratory, type LaboratoryContext } from '../lab/laboratory.ts';
import { attemptText } from '../lab/tally.ts';
import type { Reach } from '../retest/reach/reach.ts';
import { type FailingReach, recordedReach } from '../retest/reach/recorded-reach.ts';
import { type FileRun, fileRun } from './file-run.ts';
import { isRecorded, neededRuns } from './file-verdict.ts';
import type { OpenTestFile } from './open-test-file.ts';

/** With fewer failing runs, too many places are in all of them by chance. */
const failuresWanted = 3;

/** The `reached` of a file that lacks it, from runs on its own system. Null: that cannot run, or does not have the bug any more. @throws StoreFull */
export async function measureReach(
  file: OpenTestFile,
  context: LaboratoryContext & Readonly<{ workers: number }>,
): Promise<Reach | null> {
  const { runner, workers } = context;
  using lab = new Laboratory(context);
  const needed = neededRuns(file.failed);
  const jobs = Array.from({ length: 2 * needed }, (_, at): Job<FileRun | null> => {
    return (unwanted) => fileRun(file, lab, { seed: at + 1, recordsReach: true, unwanted });
  });
  const failing: FailingReach[] = [];
  let count = 0;
  runner.show?.({ doing: `${file.path}, on its own system` });
  try {
    for await (const run of inOrder(jobs.values(), workers)) {
      if (run === null || run.judged === null) break;
      const { attempt } = run;
      (runner.log ?? runner.say)(
        shortLine(`${basename(file.path)} on its own system, run ${++count}: ${attemptText(attempt, null)}`),
      );
      const violation = attempt.violations?.find((one) => file.failure.length === 0 || isRecorded(file, one));
      if (violation !== undefined && run.failing !== null) failing.push(run.failing(violation));
      lab.settle(attempt.directory, false);
      if (failing.length >= failuresWanted || (failing.length === 0 && count >= needed)) break;
    }
  } catch (error) {
    if (error instanceof StoreFull || !(error instanceof OperatingError)) throw error;
  }
  return recordedReach(failing);
}
