import type { RunPlan } from '#harness/plan';
import { liveSteps, type Round } from './fresh-plans.ts';
import { stepTraits } from './step-traits.ts';

/** The steps of a round as an `Ease` has them. An `aimed` fault waits for a call or an event, and a `wide` one hits several nodes. Pure. */
export function stepNames(round: Round, plan: RunPlan): readonly string[] {
  return liveSteps(round)
    .flatMap((step) => stepTraits(step, plan))
    .map(({ fault, losesPower, nodeCount, cue, call, place }) =>
      [
        ...((cue ?? call ?? place) === null ? [] : ['aimed']),
        ...(nodeCount > 1 ? ['wide'] : []),
        losesPower ? 'power' : fault === 'crash' ? 'kill' : fault,
      ].join(' '),
    );
}
