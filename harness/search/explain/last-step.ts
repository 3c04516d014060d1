import { counted } from '#foundation';
import type { RunPlan } from '../../plan/run-plan.ts';
import { endingWith, withMuted } from '../laboratory/edit-plan.ts';
import type { BegunStep } from './begun-steps.ts';
import type { Experiment, Experimenter, Failed, Passed } from './experiments.ts';

/**
 * `failing` has the `kept` steps, and all others are muted. It does not fail without the last of them, and none is kept if it needs no
 * fault. `passing`: the run without that step; null: that has not passed either.
 */
export type LastStep = Readonly<{ kept: readonly BegunStep[]; failing: Failed; passing: Passed | null }>;

/** `signMs`: the time from which the stored run shows its violation; null: only its end does. `needsFault`: that is known already. */
export type StoredSteps = Readonly<{
  plan: RunPlan;
  steps: readonly BegunStep[];
  signMs: number | null;
  needsFault?: boolean;
}>;

/**
 * Finds the last step that a failure needs. Each experiment keeps the first steps and mutes the rest, so it is the stored run until the
 * first muted step. Null: the run does not fail again, even with all its steps.
 */
export async function lastStep(
  { plan, steps, signMs, needsFault }: StoredSteps,
  lab: Experimenter,
): Promise<LastStep | null> {
  const before = steps.filter(({ window }) => window.injectedNs / 1e6 <= (signMs ?? Number.POSITIVE_INFINITY));
  const likely = before.filter(({ isIdle }) => !isIdle);
  const cutAfter = (some: readonly BegunStep[]): RunPlan =>
    endingWith(plan, Math.max(0, ...some.map(({ index }) => index)));
  const keeping = (whole: RunPlan, kept: readonly BegunStep[], question: string): Promise<Experiment> =>
    lab.run(
      withMuted(whole, (index) => !kept.some((step) => step.index === index)),
      question,
      { keepsMessages: true },
    );

  const calm = needsFault === true ? null : await keeping(cutAfter(before), [], 'without any fault');
  if (calm?.outcome === 'fails') return { kept: [], failing: calm, passing: null };
  // A cluster may be stuck for a while by chance, and for good only after a later step.
  const tries = [
    { whole: cutAfter(before), all: likely },
    { whole: plan, all: steps },
  ];
  for (const { whole, all } of tries) {
    const first = (count: number): Promise<Experiment> =>
      keeping(
        whole,
        all.slice(0, count),
        count === 0 ? 'without any fault' : `with the first ${count} of ${counted(steps.length, 'fault')}`,
      );
    const isKnown = all.length === 0 && all === likely;
    const failing = isKnown ? calm : await first(all.length);
    if (failing?.outcome !== 'fails') continue;
    const { count, ...twins } = await fewest({ count: all.length, failing }, first, all === likely ? calm : null);
    return { kept: all.slice(0, count), ...twins };
  }
  return null;
}

/** The last step is mostly one of the latest. So the search goes back in growing strides, and then halves the range that is left. */
async function fewest(
  all: Readonly<{ count: number; failing: Failed }>,
  first: (count: number) => Promise<Experiment>,
  calm: Experiment | null,
): Promise<Omit<LastStep, 'kept'> & Readonly<{ count: number }>> {
  let { count, failing } = all;
  let [tooFew, other] = calm === null ? [-1, null] : [0, calm];
  for (let stride = 1; count - tooFew > 1; stride *= 2) {
    const tried = Math.max(count - stride, Math.floor((tooFew + count) / 2));
    const ended = await first(tried);
    if (ended.outcome === 'fails') [count, failing] = [tried, ended];
    else [tooFew, other] = [tried, ended];
  }
  return { count, failing, passing: other?.outcome === 'passes' ? other : null };
}
