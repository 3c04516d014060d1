import type { Explained } from '#harness/report';
import { type Answers, shownAnswers } from './answers.ts';
import { type Avoided, avoidedOf, avoidedRace } from './avoidance.ts';
import { liveSteps } from './fresh-plans.ts';
import { losesData } from './milder-twins.ts';
import { asHappened } from './without-cues.ts';

/** The steps that a hunt should avoid, with only the conditions that were met. Null: none is known. Pure. */
export function avoidedIn(answers: Answers, { trigger, needsDataLoss, racing }: Explained): Avoided | null {
  if (racing !== undefined) return avoidedRace(racing);
  const { fresh } = answers;
  const { milder, struck } = shownAnswers(answers);
  if (milder === null) return null;
  const round = fresh?.best ? asHappened(fresh.best.round) : null;
  const live = round === null ? [] : liveSteps(round);
  const index = (trigger?.window ?? 0) - 1;
  const own =
    (trigger?.isOfShortRun ? undefined : round?.steps.find((one) => one.index === index)?.step) ??
    milder.failing.plan.schedule.steps[index];
  // The trigger may only bring to light what an earlier power failure has done.
  const planned = (needsDataLoss === true ? live.findLast(losesData) : undefined) ?? own ?? live.at(-1);
  if (planned === undefined) return null;
  const { cue: _cue, ...uncued } = planned;
  const step = planned === own && struck?.step.window.cue === undefined ? uncued : planned;
  // A step that waited for nothing has come near a call only by chance.
  const hasWaited =
    'cue' in step || step.hitWithinMs !== undefined || (struck !== null && 'rules' in struck.step.fault);
  const place = planned === own && hasWaited ? (struck?.call?.place ?? null) : null;
  return avoidedOf({ step, place, enough: live }, milder.failing.plan);
}
