/** The plans that a comparison runs on both builds. The run that has found a failure was selected for failing, so they all have other seeds. */

import { candidateRounds } from '../explain/candidate-rounds.ts';
import type { Failed } from '../explain/experimenter.ts';
import type { ExplainedFailure } from '../explain/explain-failure.ts';
import { freshPlan, type Round, withUsualLoad } from '../explain/fresh-plans.ts';
import { courseOf, guesses, likelySteps } from '../explain/last-step.ts';
import { withWaits } from '../explain/questions.ts';
import { asHappened } from '../explain/without-cues.ts';
import { isDamagedStart } from '../failure/violation.ts';
import { endingWith, withMuted, withoutRaces } from '../lab/edit-plan.ts';
import { withPortableHolds } from '../plan/held-functions.ts';
import { type RunPlan, withoutEarlyEnd } from '../plan/run-plan.ts';
import { runFiles } from '../run/run-store.ts';
import { readPlan } from '../run/stored-run.ts';
import type { Series } from './inquiry.ts';
import type { Suspect } from './suspect.ts';

/** How the runs of a series are made. */
export type PairPlan = Pick<Series, 'sort' | 'mayExcuse' | 'cost'> &
  Readonly<{
    /** `count`: of the earlier seeds. `lastStep`: the latest at which the tested build has failed with those; null: it has not. */
    planOf(run: Readonly<{ seed: number; count: number; lastStep: number | null }>): RunPlan;
    /** As in `Sought`. */
    takesKin: boolean;
    /** The steps that it repeats. Absent: it has those of a whole run. */
    round?: Round;
  }>;

/** Starting and judging a run costs about as much as so many steps. */
const stepsOfStart = 12;
/** With other luck, a failure may come some steps later. */
const laterSteps = 8;

/** The last episodes of the failing run, repeated in a fresh cluster, and that run itself with new seeds. Pure. */
export function pairPlans(found: Failed, { canExplain }: Readonly<{ canExplain: boolean }>): readonly PairPlan[] {
  const { plan } = found;
  const steps = likelySteps(guesses(courseOf(found))[0]);
  const last = likelySteps(courseOf(found)).at(-1)?.index;
  const own = endingWith(plan, last === undefined ? 0 : last + laterSteps);
  // A plan with windows has only a few faults.
  const whole = wholePlan(own, last === undefined || (plan.when === undefined && !canExplain));
  // Only an explanation names the functions of a race. Scenes are reduced in their own way.
  const hasRounds = plan.races === undefined && plan.schedule.every((step) => step.plan.on !== 'quorums');
  if (steps.length === 0 || !hasRounds) return [whole];
  const rounds = withWaits(candidateRounds(plan, steps, null), found).map(asHappened);
  const repeated = rounds.map((round, at) => ({
    ...wholePlan(freshPlan(withUsualLoad(plan), round, plan.seed).plan, at === 0),
    round,
  }));
  return [...repeated, whole];
}

/** The plan with new seeds. A passing run costs all its steps, so it gets only about twice as many as a failure has needed. */
export function wholePlan(plan: RunPlan, mayExcuse: boolean): PairPlan {
  const cut = plan.schedule.findIndex(({ isCut }) => isCut === true);
  return {
    sort: 'fresh',
    mayExcuse,
    takesKin: true,
    cost: stepsOfStart + (cut === -1 ? plan.schedule.length : cut),
    planOf: ({ seed, lastStep }) => ({
      ...(lastStep === null ? plan : endingWith(plan, 2 * lastStep + laterSteps)),
      seed,
      isEdited: true,
    }),
  };
}

/** The steps that an explanation has left. */
export function explainedPlan({ violation, run }: Suspect, { explained }: ExplainedFailure): PairPlan {
  const plan = withoutEarlyEnd(
    withPortableHolds(readPlan(runFiles(explained.directories.result ?? run.files.directory))),
  );
  const isReduced = explained.enough !== null || explained.needsNoFault || plan.when === undefined;
  return { ...wholePlan(plan, isReduced), sort: 'explained', takesKin: isDamagedStart(violation, explained) };
}

/** First the `calm` run in which the baseline has failed, and then the failing run without its faults. */
export function calmPlans(calm: RunPlan, failing: RunPlan): PairPlan {
  const muted = withMuted(withoutRaces(failing), () => true);
  return {
    sort: 'calm',
    mayExcuse: false,
    takesKin: false,
    cost: 1,
    planOf: ({ count }) => (count === 0 ? calm : muted),
  };
}
