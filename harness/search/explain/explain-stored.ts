import { accessSync, constants } from 'node:fs';
import { errorLine, NoRoute, orElse } from '#foundation';
import { CannotSimulate } from '#harness/cluster';
import { hasResults, readExplained } from '#harness/report';
import { runFiles } from '#harness/stored';
import { type RepeatableRun, storedViolations } from '../lab/repeatable-run.ts';
import type { SideFailures } from '../lab/side-failures.ts';
import { OutOfTime } from './experimenter.ts';
import { type ExplainedFailure, type ExplainRequest, explainFailure } from './explain-failure.ts';
import { explanationLine } from './explanation-words.ts';
import { hasUnfinishedExplanation } from './kept-experiments.ts';

/**
 * The explanation of a simulated run: the stored one, if that is complete and its result is still there. An unfinished one goes on. Null: the
 * run names no violation, or an error has stopped the experiments, which must not cost the answer of the command.
 */
export async function explainStored(
  run: RepeatableRun,
  place: Pick<ExplainRequest, 'runner' | 'store' | 'workers' | 'deadline' | 'listedEase'>,
  aside: SideFailures,
  wantedKind?: string,
): Promise<(Pick<ExplainedFailure, 'explained' | 'ease'> & Readonly<{ isNew: boolean }>) | null> {
  const stored = readExplained(run.files);
  const result = stored?.directories.result ?? null;
  const isWhole =
    stored?.gap === null && stored.clockMargin?.isFinished !== false && !hasUnfinishedExplanation(run.files);
  if (isWhole && result !== null && hasResults(runFiles(result))) return { explained: stored, isNew: false };
  const violations = await storedViolations(run.files);
  const violation = violations.find(({ kind }) => kind === (wantedKind ?? stored?.kind)) ?? violations[0];
  if (violation === undefined) return null;
  place.runner.say('experiments look for the trigger');
  const isOwnPage = orElse(() => accessSync(run.files.directory, constants.W_OK) === undefined, false);
  const ignored = violations.slice(0, violations.indexOf(violation));
  try {
    const { explained, others, ease } = await explainFailure(run, {
      ...place,
      violation,
      ignored,
      isOwnPage,
      resumes: true,
    });
    for (const other of others) aside.add(other);
    place.runner.say(explanationLine(explained));
    return { explained, isNew: true, ...(ease && { ease }) };
  } catch (error) {
    if (error instanceof OutOfTime) return stored && { explained: stored, isNew: false };
    if (error instanceof CannotSimulate || error instanceof NoRoute) throw error;
    place.runner.say(`an error has stopped the experiments: ${errorLine(error)}`);
    return null;
  }
}
