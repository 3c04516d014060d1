/** The order of the questions of an explanation. docs/contributing/search.md has the reasons. All effects go through the `Experimenter`. */

import type { Ease } from '#harness/judge';
import type { RunPlan } from '#harness/plan';
import { policy, tellingSorts, triggerSorts } from '#nemesis';
import { varied } from '../lab/edit-plan.ts';
import {
  type Answers,
  isCoincidence,
  isTelling,
  mildestPlan,
  neededSorts,
  noAnswers,
  type TriggerAnswers,
  withoutVoidAnswers,
} from './answers.ts';
import { candidateRounds, withoutSteps } from './candidate-rounds.ts';
import { EnoughSteps, type FreshSearch } from './enough-steps.ts';
import { type Experimenter, type Failed, odds } from './experimenter.ts';
import { liveSteps, type Round, withUsualLoad } from './fresh-plans.ts';
import { courseOf, guesses, type LastStep, lastStep, lastStepOf, likelySteps, withoutFault } from './last-step.ts';
import { canSpareData, losesData, milderTwins, withoutDataLoss } from './milder-twins.ts';
import { calmPlan, hasOtherFaults, NeededHolds } from './needed-holds.ts';

export type Questions = Readonly<{
  /** The run that is explained. */
  found: Failed;
  /** The hunt has explained a start that fails after a power failure, so the questions end when this one turns out to be another. */
  knowsDamagedStart?: boolean;
  /**
   * The sorts of trigger of other bugs with the same violation. Steps without them are tried first, or the experiments would drift to those
   * bugs. If it is present, the answers decide whether the finding is new, so they have to be about this very run.
   */
  suspected?: readonly string[];
  /** Whether the questions end as soon as the trigger is shown to be a suspected one (default: false). */
  endsAtSuspect?: boolean;
  /** That of an entry of `known` with which the failure is compared (default: none). */
  listedEase?: Ease | undefined;
  /** What the comparison with a baseline has shown (default: nothing). */
  failedAgain?: FailedAgain | undefined;
}>;

/** `plans` have failed in a fresh cluster, and not on the baseline. They repeat the `round`, with which the questions begin, or else have the whole run. */
export type FailedAgain = Readonly<{ round: Round | undefined; plans: readonly RunPlan[] }>;

/** Milder twins leave enough of the budget for `freshRuns` in a fresh cluster. The trigger of a short run takes about `shortTwins` runs of it. */
const room = { freshRuns: 4, shortTwins: 2 } as const;
/** A run is long if its last episodes have at most this share of its steps. One with windows also has to cost so many starts. */
const long = { starts: 3, share: 1 / 3, tries: 2 } as const;

/** Fills in `answers` one by one, so that an interrupt loses none. @throws OutOfTime */
export async function askQuestions(questions: Questions, answers: Answers, lab: Experimenter): Promise<void> {
  const { found } = questions;
  const alone = raceShortcut(questions, lab);
  if (alone !== null && (!hasOtherFaults(found.plan) || (await alone.failsAlone()))) answers.race = alone;
  else {
    await askOfFaults(questions, answers, lab);
    const { fresh, stored } = withoutVoidAnswers(answers);
    const isSteady = found.plan.races !== undefined;
    const subject = fresh?.best?.run ?? (isSteady ? (stored.milder ?? stored.last)?.failing : undefined);
    if (subject?.holds) answers.race = new NeededHolds(subject, subject.plan, lab);
  }
  await answers.race?.find();
  if (answers.race?.isAlone === true) answers.calm = answers.race.withoutHolds ?? answers.calm;
}

/** The search without other faults, with which the explanation of a run for races begins. Null: it begins with the faults. */
export function raceShortcut({ found, suspected }: Questions, lab: Experimenter): NeededHolds | null {
  const { plan, holds } = found;
  const isLikely = !hasOtherFaults(plan) || (plan.races !== undefined && suspected === undefined);
  return holds && isLikely ? new NeededHolds(found, calmPlan(plan), lab) : null;
}

async function askOfFaults(questions: Questions, answers: Answers, lab: Experimenter): Promise<void> {
  const askWithoutFault = async (): Promise<boolean> => {
    answers.calm = await withoutFault(courseOf(questions.found), lab);
    return answers.calm.outcome === 'fails';
  };
  if (questions.suspected !== undefined && questions.failedAgain?.round === undefined && (await askWithoutFault()))
    return;
  if (!(await askOfLastEpisodes(questions, answers, lab))) await askOfWholeRun(questions, answers, lab);
  const { fresh, stored } = answers;
  // Any step shifts the timing, so a rare failure that needs no fault has a passing twin too.
  if (stored.last?.kept.length !== 0 && !fresh?.withoutFault && fresh?.isReliable !== true) await askWithoutFault();
}

/** The search in a fresh cluster with which the explanation of a long run begins. Null: it begins with the run itself. */
export function shortcut({ found, suspected, failedAgain }: Questions, lab: Experimenter): EnoughSteps | null {
  const { plan, cost, violation } = found;
  const steps = likelySteps(guesses(courseOf(found))[0]);
  const last = steps.at(-1)?.index;
  const guess = (rounds: readonly Round[], step: number, proven?: FailedAgain): EnoughSteps =>
    new EnoughSteps({ stored: withUsualLoad(plan), rounds, last: step, lab, isGuess: true, proven });
  const newRound = failedAgain?.round;
  // These steps need not fail in every run, so they get two.
  if (newRound !== undefined && last !== undefined && violation.isAtStart !== true)
    return guess([newRound, newRound], last, failedAgain);
  // Only twins show whether the words of a failed start matter. A list of operations fits only its own run.
  if (suspected !== undefined || violation.isAtStart === true || plan.operations !== undefined) return null;
  // A user's check runs only at the end, so a fresh cluster would cost all its rounds, and its message would be about another operation.
  if (violation.isCustom === true) return null;
  if (last === undefined || (plan.schedule.kind !== 'dense' && cost < long.starts * policy.cost.start)) return null;
  const short = candidateRounds(plan, steps, null).filter(
    ({ live }) => live.length <= likelySteps(courseOf(found)).length * long.share,
  );
  const rounds = withWaits(short.slice(0, long.tries), found);
  return rounds.length === 0 ? null : guess(rounds, last);
}

/** False: the last episodes alone have not failed. */
async function askOfLastEpisodes(questions: Questions, answers: Answers, lab: Experimenter): Promise<boolean> {
  const fresh = shortcut(questions, lab);
  answers.fresh = fresh;
  await fresh?.find();
  if (!fresh?.best) {
    answers.fresh = null;
    return false;
  }
  await fresh.measure();
  await askOfShortRun(fresh, answers, lab);
  return true;
}

async function askOfWholeRun(questions: Questions, answers: Answers, exact: Experimenter): Promise<void> {
  const { found, suspected, failedAgain, endsAtSuspect = false } = questions;
  const { plan, violation } = found;
  const { stored } = answers;
  const isSuspected = (sorts: readonly string[]): boolean =>
    tellingSorts(sorts).every((sort) => suspected?.includes(sort));
  await askForTrigger(await lastStep(courseOf(found), exact), stored, exact, room.freshRuns);
  const { last, milder, struck } = stored;
  if (last === null || milder === null || plan.operations !== undefined) return;
  // Lost data leaves any garbage, and a node has other words for each kind of it.
  const isAnyFailedStart = violation.isAtStart === true && milder.needsDataLoss;
  if (isAnyFailedStart && questions.knowsDamagedStart === true) return;
  const lab: Experimenter = {
    ...exact,
    run: (one, question, options) => exact.run(one, question, { ...options, isAnyFailedStart }),
  };
  const askWithKills = async (): Promise<void> => {
    const { plan: twin } = milder.failing;
    if (milder.needsDataLoss || !canSpareData(twin.schedule.steps, twin)) return;
    const kills = varied(twin, twin.schedule.steps.map(withoutDataLoss));
    stored.withKills = await lab.run(kills, 'with kills in place of all power failures', { failing: odds.likely });
  };
  const candidates = (): readonly Round[] =>
    withWaits(candidateRounds(mildestPlan(stored) ?? plan, last.kept, struck), milder.failing);
  // The power failures of earlier episodes mostly go with those episodes.
  if (suspected !== undefined || candidates().slice(0, 1).flatMap(liveSteps).some(losesData)) await askWithKills();
  answers.hasEndedEarly = endsAtSuspect && isTelling(stored) && isSuspected(neededSorts(answers) ?? []);
  if (answers.hasEndedEarly) return;
  const fresh = new EnoughSteps({
    stored: mildestPlan(stored) ?? plan,
    rounds: [...withoutSteps(candidates(), (step) => isSuspected(triggerSorts(step.plan))), ...candidates()],
    last: last.kept.at(-1)?.index ?? 0,
    lab,
    keepsDataLoss: isAnyFailedStart || (milder.needsDataLoss && isSuspected(['restart'])),
    isLossShown: milder.needsDataLoss,
    isThorough: suspected !== undefined,
    listed: questions.listedEase,
    proven: failedAgain && failedAgain.round === undefined ? asRound(failedAgain, last.kept, found) : undefined,
  });
  answers.fresh = fresh;
  await fresh.find();
  if (fresh.best === null) await askWithKills();
  const needsTwins = isCoincidence(answers) && fresh.hasRoomFor(room.shortTwins);
  answers.hasEndedEarly = endsAtSuspect && isSuspected(neededSorts(answers) ?? []);
  if (!answers.hasEndedEarly) await fresh.measure();
  if (needsTwins) await askOfShortRun(fresh, answers, lab);
}

/** A whole run has shown that the `kept` steps suffice. Undefined: they are too many to be repeated. */
function asRound({ plans }: FailedAgain, kept: LastStep['kept'], found: Failed): FreshSearch['proven'] {
  const rounds = withWaits(candidateRounds(found.plan, kept, null), found);
  const round = rounds.find(({ live }) => live.length > 0 && live.length === kept.length);
  return round && { round, plans, isOnce: true };
}

async function askOfShortRun(fresh: EnoughSteps, answers: Answers, lab: Experimenter): Promise<void> {
  if (fresh.cheapest === null || fresh.withoutFault !== null) return;
  answers.short = noAnswers();
  return askForTrigger(await lastStepOf(fresh.cheapest, fresh.calmTwin, lab), answers.short, lab, 0);
}

/** `laterRuns`: the milder twins leave enough of the budget for so many runs. */
async function askForTrigger(
  last: LastStep | null,
  answers: TriggerAnswers,
  lab: Experimenter,
  laterRuns: number,
): Promise<void> {
  answers.last = last;
  const step = last?.kept.at(-1);
  if (last === null || step === undefined) return;
  const { failing, passing } = last;
  const { index, window } = step;
  // The times of log lines are whole milliseconds.
  if (passing !== null) answers.doesRepeat = await lab.repeats([failing, passing], window.injectedNs / 1e6 - 1);
  answers.struck = await struckIn(failing, index);
  if (!answers.doesRepeat) return;
  const mayRun = (): boolean => lab.left() > laterRuns * failing.cost;
  answers.milder = await milderTwins(failing, index, { lab, mayRun });
  answers.struck = await struckIn(answers.milder.failing, index);
}

async function struckIn({ steps, callOf }: Failed, index: number): Promise<TriggerAnswers['struck']> {
  const step = steps.find((one) => one.index === index);
  return step === undefined ? null : { step, call: (await callOf?.(step)) ?? null };
}

export function withWaits(rounds: readonly Round[], { waits }: Failed): readonly Round[] {
  return rounds.map((round) => ({
    ...round,
    steps: round.steps.map((one) => ({ ...one, wait: waits.get(one.index) })),
  }));
}
