/** The plans that a comparison runs on both builds. The run that has found a failure was selected for failing, so none of them is that run. */

import { candidateRounds } from '../explain/candidate-rounds.ts';
import type { Failed } from '../explain/experimenter.ts';
import { freshPlan, type Round, withUsualLoad } from '../explain/fresh-plans.ts';
import { courseOf, guesses, likelySteps } from '../explain/last-step.ts';
import { withWaits } from '../explain/questions.ts';
import { asHappened } from '../explain/without-cues.ts';
import { endingWith } from '../lab/edit-plan.ts';
import type { RunPlan } from '../plan/run-plan.ts';
import type { BuildDifference } from '../run/build-difference.ts';

/** One way to make pairs of runs. `branch`: they keep the beginning of the failing run. `short`: they repeat its last steps in a fresh cluster. */
export type PairPlan = Readonly<{
  kind: 'branch' | 'short' | 'explained';
  /** `lastStep`: the latest at which a run of this plan has failed so far; null: none has. */
  planOf(seed: number, lastStep: number | null): RunPlan;
  /** Whether it has so few steps that a baseline which fails as often has the same bug. */
  mayExcuse: boolean;
  /** The steps that a short plan repeats. */
  round?: Round;
  /** Each has to pass on the baseline before the pairs may make a finding new (default: none). */
  controls?: readonly RunPlan[];
}>;

/** A branch begins before the difference, so that both builds draw their luck again. No packet of a good link takes longer than this. */
const leadMs = 35;
/** The most steps between the difference and the violation. After more, a branch is only a dear fresh run. */
const stepsMax = { toTry: 8, toExcuse: 3 } as const;
/**
 * A node keeps some luck in its memory, such as its next timeout, and a harmless change may have turned that towards an old bug. So the
 * baseline also runs from so many intervals before the step that led to the difference.
 */
const controlIntervals = [1, 2, 4];
const controlSeed = 3_000_000;

/** The plans to try before any step is dropped, the most promising first. `difference`: from the baseline, before the violation. Pure. */
export function firstPairPlans(found: Failed, difference: BuildDifference): readonly PairPlan[] {
  const { plan, holds = null } = found;
  // Each build has its own places for holds, and only an explanation names their functions. Scenes are reduced in their own way.
  if (difference.kind === 'unknown' || holds !== null || plan.races !== undefined) return [];
  if (plan.schedule.some((step) => step.plan.on === 'quorums')) return [];
  // The last episode alone costs a fraction of a branch, and its result does not depend on the luck of one state.
  const short = shortPlans(found);
  return [...short.slice(0, 1), ...branchPlans(found, difference), ...short.slice(1)];
}

function branchPlans(found: Failed, difference: Exclude<BuildDifference, { kind: 'unknown' }>): readonly PairPlan[] {
  const { plan, steps, violation } = found;
  // A plan has only one branch, and with another one it would not begin like this run.
  if (plan.branch !== undefined) return [];
  // The same deed at another time is how a harmless change brings other luck. Without a difference, only a log shows the violation.
  if (difference.kind !== 'none' && difference.isOnlyTime) return [];
  const atMs = (difference.kind === 'none' ? (violation.atMs ?? 0) : difference.atMs) - leadMs;
  const course = courseOf(found);
  const before = likelySteps(course);
  const between = before.filter(({ effectMs }) => effectMs > atMs).length;
  if (atMs <= 0 || between > stepsMax.toTry) return [];
  const next = steps.find(({ window }) => window.injectedNs / 1e6 > (course.signMs ?? Number.POSITIVE_INFINITY));
  const cut = { ...endingWith(plan, next?.index ?? plan.schedule.length), isEdited: true };
  const causeMs = before.findLast(({ effectMs }) => effectMs <= atMs)?.effectMs ?? atMs;
  const controls = controlIntervals.map((intervals) => ({
    ...cut,
    branch: { atMs: Math.max(0, causeMs - intervals * plan.nemesisIntervalMs), seed: controlSeed + intervals },
  }));
  const planOf = (seed: number): RunPlan => ({ ...cut, branch: { atMs, seed } });
  return [{ kind: 'branch', planOf, mayExcuse: between <= stepsMax.toExcuse, controls }];
}

function shortPlans(found: Failed): readonly PairPlan[] {
  const { plan } = found;
  const steps = likelySteps(guesses(courseOf(found))[0]);
  if (steps.length === 0)
    return [{ kind: 'short', planOf: (seed) => ({ ...endingWith(plan, 0), seed, isEdited: true }), mayExcuse: false }];
  return withWaits(candidateRounds(plan, steps, null), found)
    .map(asHappened)
    .map((round) => ({
      kind: 'short',
      mayExcuse: false,
      round,
      planOf: (seed, lastStep) => {
        const fresh = freshPlan(withUsualLoad(plan), round, seed).plan;
        // A passing run costs all its repetitions, so it gets only about twice as many as a failure has needed.
        return lastStep === null ? fresh : endingWith(fresh, 2 * lastStep + round.steps.length);
      },
    }));
}
