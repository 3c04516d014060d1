import type { RunPlan } from '#harness/plan';
import { laterSeed } from '../../lab/later-seed.ts';
import { failureKey } from '../../lab/related-violations.ts';
import type { PlanAttempt } from './hunt-runs.ts';

/** `run` gives null if the hunt is over. `discard` removes the files of a run. */
type Runs = Readonly<{ run: (plan: RunPlan) => Promise<PlanAttempt | null>; discard: (ended: PlanAttempt) => void }>;

/**
 * With comparable timing, two readings of the clock can be equal, which no real node sees. A correct program that divides by their difference
 * then fails with every seed, and with none at the usual timing. A rare bug does not come back with another seed, so it stays a failure.
 * Returns the run that takes the place of `failed`; null: that failure counts.
 */
export async function withoutFrozenClock(
  plan: RunPlan,
  failed: PlanAttempt,
  { run, discard }: Runs,
): Promise<PlanAttempt | null> {
  if (plan.isComparable !== true || failed.verdict === 'valid') return null;
  // A fault at an exact moment may lose data with two seeds, and miss that moment at the usual timing. So only a crash can be dropped.
  if (failed.violations?.some(({ family }) => family !== 'report') === true) return null;
  const usual = { ...plan, isComparable: false, tracesEffects: true };
  const seed = laterSeed(plan, 0);
  const outcomeOf = async (one: RunPlan): Promise<'fails' | 'passes' | null> => {
    const ended = await run(one);
    if (ended === null) return null;
    discard(ended);
    if (ended.verdict === 'valid') return 'passes';
    // A crash before a node is ready makes a run unknown.
    const isSame = ended.verdict === 'unknown' || failureKey(ended) === failureKey(failed);
    return isSame && ended.verdict === failed.verdict ? 'fails' : null;
  };
  if ((await outcomeOf({ ...plan, seed })) !== 'fails' || (await outcomeOf({ ...usual, seed })) !== 'passes')
    return null;
  const instead = await run(usual);
  if (instead?.verdict === 'valid') return instead;
  if (instead !== null) discard(instead);
  return null;
}
