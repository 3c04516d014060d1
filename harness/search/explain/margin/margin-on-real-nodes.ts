import type { ClockMargin } from '#harness/report';
import type { RunFiles } from '#harness/stored';
import { Laboratory, type LaboratoryContext } from '../../lab/laboratory.ts';
import { isSameViolation, mayFollow } from '../../lab/related-violations.ts';
import { type RepeatableRun, storedFailure } from '../../lab/repeatable-run.ts';
import { OutOfTime } from '../experimenter.ts';
import { failedRun } from '../explain-failure.ts';
import { lastEpisodes, liveSteps } from '../fresh-plans.ts';
import { measureOf } from './clock-errors.ts';
import { MarginSearch } from './margin-search.ts';

/**
 * The margin of all steps of a shrunk run, whose nodes are real. Such runs take long, so the search is coarse, and only the deadline limits
 * it. Null: the steps change no clock. @throws StoreFull
 */
export async function marginOnRealNodes(
  { files, plan, open }: Pick<RepeatableRun, 'plan' | 'open'> & Readonly<{ files: RunFiles }>,
  context: LaboratoryContext,
): Promise<ClockMargin | null> {
  const wanted = await storedFailure(files);
  if (wanted === null) return null;
  const { steps, writeMs = 0 } = await failedRun({ files, plan }, wanted);
  const round = lastEpisodes(plan, steps, steps.length);
  const measure = measureOf(liveSteps(round));
  if (measure === null) return null;
  const { log = context.runner.say } = context.runner;
  using lab = new Laboratory(context);
  const search = new MarginSearch({ plan, round, measure, writeMs, isShown: true, budget: Infinity, grain: 'coarse' });
  await search.find(async (one, question) => {
    const { attempt } = (await lab.run(one, open, { hasPages: false })) ?? {};
    if (attempt === undefined) throw new OutOfTime();
    const fails = attempt.violations?.some((other) => isSameViolation(wanted, other) || mayFollow(other, wanted));
    const outcome = fails === true ? 'fails' : attempt.verdict === 'valid' ? 'passes' : 'open';
    log(`${question}: ${outcome === 'open' ? 'no verdict' : `it ${outcome}`}`);
    return { outcome, cost: 0 };
  });
  return search.margin;
}
