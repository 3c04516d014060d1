import { counted, invariant } from '#foundation';
import type { RunPlan } from '#harness/plan';
import { endingWith, withMuted } from '../lab/edit-plan.ts';
import type { BegunStep } from './begun-steps.ts';
import { type Asked, type Experiment, type Experimenter, type Failed, odds, type Passed } from './experimenter.ts';

/**
 * `failing` has the `kept` steps, and all others are muted. It does not fail without the last of them, and none is kept if it needs no
 * fault. `passing`: the run without that step; null: that has not passed either.
 */
export type LastStep = Readonly<{ kept: readonly BegunStep[]; failing: Failed; passing: Passed | null }>;

/** `signMs`: the time from which the stored run shows its violation; null: only its end does. `intactMs`: as in `Failed`. */
export type StoredSteps = Readonly<{
  plan: RunPlan;
  steps: readonly BegunStep[];
  signMs: number | null;
  intactMs?: number | null;
  /** The times to try next, if the steps before `signMs` do not suffice. With them, the sign is only the earliest time of the harm (default: none). */
  laterSignsMs?: readonly number[];
}>;

/** A guess costs a run if it is wrong, so it has to spare so many steps. */
const sparedStepsMin = 3;
/** The guesses for a user's check keep so many further steps. */
const furtherSteps = [3, 9, 27];
/** A wider range is halved at once, if no step in it is likelier than the others. */
const narrowSteps = 4;

/**
 * Finds the last step that a failure needs. Each experiment keeps the first steps and mutes the rest, so it is the stored run until the
 * first muted step. Null: the run does not fail again, even with all its steps.
 */
export async function lastStep(course: StoredSteps, lab: Experimenter): Promise<LastStep | null> {
  const { plan, steps } = course;
  // A cluster may be stuck for a while by chance, and for good only after a later step.
  const tries = [
    ...guesses(course).map((guess) => ({ whole: untilSign(guess), all: likelySteps(guess) })),
    { whole: plan, all: steps },
  ];
  let guessed = -1;
  for (const { whole, all } of tries) {
    const first = withFirstSteps({ plan: whole, steps: all }, steps.length, lab);
    const failing = await first(all.length);
    if (failing.outcome === 'passes' && course.laterSignsMs !== undefined) guessed = all.length;
    if (failing.outcome !== 'fails') continue;
    const { count, ...twins } = await fewest({ count: all.length, failing }, first, guessed);
    return { kept: all.slice(0, count), ...twins };
  }
  return null;
}

/** `lastStep` for an experiment, which mostly need not be made again. `calm`: the same with all steps muted; null: it is not known. */
export async function lastStepOf(run: Failed, calm: Passed | null, lab: Experimenter): Promise<LastStep | null> {
  if (!isOwnTwin(run)) return lastStep(courseOf(run), lab);
  const { steps } = run;
  const plan = untilNextEpisode(run);
  const first = withFirstSteps({ plan, steps }, steps.length, lab);
  const all = { count: steps.length, failing: { ...run, plan: keeping(plan, steps) } };
  const { count, ...twins } = await fewest(all, async (kept) => (kept === 0 && calm !== null ? calm : first(kept)));
  return { kept: steps.slice(0, count), ...twins };
}

/** `total`: the number of steps in the stored run. */
function withFirstSteps(
  { plan, steps }: Pick<StoredSteps, 'plan' | 'steps'>,
  total: number,
  lab: Experimenter,
): (count: number) => Promise<Experiment> {
  return (count) => {
    const kept = keeping(plan, steps.slice(0, count));
    if (count === 0) return lab.run(kept, 'without any fault', { keepsMessages: true, failing: odds.rare });
    const failing = count === steps.length ? odds.sure : odds.unlikely;
    return lab.run(kept, `with the first ${count} of ${counted(total, 'fault')}`, { keepsMessages: true, failing });
  };
}

/** Whether a run can be its own failing twin: it has its messages, and no step that the twin would mute. */
export function isOwnTwin(run: Failed): boolean {
  return run.callOf !== undefined && likelySteps(courseOf(run)).length === run.steps.length;
}

export function courseOf({ plan, steps, violation, intactMs = null, mentionedMs = null }: Failed): StoredSteps {
  const atMs = violation.atMs ?? mentionedMs;
  if (violation.isCustom !== true || atMs === null) return { plan, steps, signMs: atMs, intactMs };
  // A user's check gives the time of an operation. The system may finish its work after the answer, and the next faults may hit that.
  const later = steps
    .flatMap(({ window, isIdle }) => (isIdle ? [] : window.injectedNs / 1e6))
    .filter((ms) => ms > atMs);
  return {
    plan,
    steps,
    signMs: later[0] ?? atMs,
    laterSignsMs: furtherSteps.flatMap((count) => later[count] ?? []),
    intactMs,
  };
}

/**
 * The beginnings of a run that may fail alone, the likeliest first. A write is mostly lost by the episode that follows it, however late a
 * read shows that. A write that has come before all steps tells nothing.
 */
export function guesses(course: StoredSteps): readonly [StoredSteps, ...StoredSteps[]] {
  const { laterSignsMs = [] } = course;
  if (laterSignsMs.length > 0) return [course, ...laterSignsMs.map((signMs) => ({ ...course, signMs }))];
  const steps = likelySteps(course);
  const next = steps.find(({ effectMs }) => effectMs >= (course.intactMs ?? 0));
  if (next === undefined || next === steps[0]) return [course];
  const end = course.plan.schedule.steps.findIndex(({ isOpening }, at) => at > next.index && isOpening === true);
  const timesMs = steps.filter(({ index }) => index < end).map(({ window }) => window.injectedNs / 1e6);
  const early = { ...course, signMs: Math.max(...timesMs) };
  return end >= 0 && likelySteps(early).length <= steps.length - sparedStepsMin ? [early, course] : [course];
}

/** The first run that `lastStep` asks for with one of its `guesses`. */
export function firstTwin(course: StoredSteps): Asked {
  return { plan: keeping(untilSign(course), likelySteps(course)), keepsMessages: true };
}

export function withoutFault(course: StoredSteps, lab: Experimenter): Promise<Experiment> {
  return lab.run(keeping(untilSign(course), []), 'without any fault', { keepsMessages: true, failing: odds.rare });
}

/** The steps that began before the first sign of the violation, and have done something. */
export function likelySteps(course: StoredSteps): readonly BegunStep[] {
  return beforeSign(course).filter(({ isIdle }) => !isIdle);
}

function beforeSign({ steps, signMs }: StoredSteps): readonly BegunStep[] {
  return steps.filter(({ window }) => window.injectedNs / 1e6 <= (signMs ?? Number.POSITIVE_INFINITY));
}

function untilSign(course: StoredSteps): RunPlan {
  return endingWith(course.plan, Math.max(0, ...beforeSign(course).map(({ index }) => index)));
}

/** The run may have failed while it waited for its next episode, so its twins wait for that too. */
function untilNextEpisode({ plan, steps }: Failed): RunPlan {
  const last = Math.max(-1, ...steps.map(({ index }) => index));
  const next = plan.schedule.steps.findIndex(({ isOpening }, at) => at > last && isOpening === true);
  return endingWith(plan, Math.max(last, next));
}

function keeping(whole: RunPlan, kept: readonly BegunStep[]): RunPlan {
  return withMuted(whole, (index) => !kept.some((step) => step.index === index));
}

/**
 * The last step is mostly one of the latest. So the search goes back in growing strides, and then halves the range that is left. `guessed`:
 * a shorter run has passed with so many steps, and any later one is as likely as the others (default: none has).
 */
export async function fewest(
  all: Readonly<{ count: number; failing: Failed }>,
  first: (count: number) => Promise<Experiment>,
  guessed = -1,
): Promise<Omit<LastStep, 'kept'> & Readonly<{ count: number }>> {
  let { count, failing } = all;
  let [tooFew, other] = [-1, null as Experiment | null];
  while (count - tooFew > 1) {
    const low = guessed < count ? Math.max(tooFew, guessed) : tooFew;
    const stride = guessed >= 0 && count - low > narrowSteps ? count : Math.max(1, all.count - count);
    const tried = Math.max(count - stride, Math.floor((low + count) / 2));
    invariant(tooFew < tried && tried < count, 'each run narrows the range', { tooFew, tried, count });
    const ended = await first(tried);
    if (ended.outcome === 'fails') [count, failing] = [tried, ended];
    else [tooFew, other] = [tried, ended];
  }
  return { count, failing, passing: other?.outcome === 'passes' ? other : null };
}
