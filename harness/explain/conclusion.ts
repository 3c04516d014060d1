import { counted } from '#foundation';
import { type Violation } from '../failure/violation.ts';
import type { RunPlan } from '../plan/run-plan.ts';
import { dataLossSentence, type Explained } from '../report/explained.ts';
import { type Answers, isCoincidence, isDataLossNeeded, neededSorts, type TriggerAnswers } from './answers.ts';
import { type Avoided, avoidedOf, avoidedRace, widened } from './avoidance.ts';
import type { Failed } from './experimenter.ts';
import { liveSteps } from './fresh-plans.ts';
import { dataLoss, losesData, passesWithKill } from './milder-twins.ts';
import { roundWords, triggerWords } from './step-words.ts';
import { asHappened } from './without-cues.ts';

/** `lines`: each question that was asked, with its answer. */
type Circumstances = Readonly<{ found: Failed; isCutShort: boolean; remedy: string; lines: readonly string[] }>;

const withoutIt = 'Without this step, and with everything before it unchanged, the run passes.';

/** `twin`: the sentence about the nearest passing twin; null: there is none. Pure. */
export function conclusion(
  answers: Answers,
  { found, isCutShort, remedy, lines }: Circumstances,
): Readonly<{ explained: Explained; twin: string | null }> {
  const { stored, fresh, short, calm, hasEndedEarly } = answers;
  const { violation, steps } = found;
  const { last, milder, struck } = shownAnswers(answers);
  const best = fresh?.best ?? null;
  const failing = milder?.failing ?? last?.failing ?? null;
  const muted = last?.passing ? { run: last.passing, sentence: withoutIt } : null;
  const isIdle = isCoincidence(answers) && last !== null && last === stored.last;
  const nearest = struck === null || isIdle ? null : (milder?.nearest ?? muted);
  const needsNoFault = last?.kept.length === 0;
  const faults = steps.filter(({ isIdle }) => !isIdle).length;
  const spared = needsNoFault ? 0 : faults - (best?.round.live.length ?? last?.kept.length ?? faults);
  const seeds = (some: readonly Readonly<{ plan: Readonly<{ seed: number }> }>[]): readonly number[] =>
    some.map(({ plan }) => plan.seed);
  const hasControl =
    calm?.outcome === 'passes' || (last?.kept.length === 1 && muted !== null) || (fresh?.passedWithoutFault ?? 0) > 0;
  const gap = isCutShort
    ? `A time limit or Ctrl-C has stopped the experiments. ${hasControl ? '' : 'The failure may need no fault at all. '}${remedy}`
    : hasEndedEarly
      ? 'The experiments ended when the sort of the trigger was clear. "shrink" makes them all.'
      : last === null
        ? 'The run did not fail again, so no experiment was possible. "replay" shows what has changed.'
        : needsNoFault || nearest !== null || isIdle
          ? null
          : 'No step is called the trigger, because the run without the last one did not pass either: it ended unknown, or failed in another way.';
  const needs = neededSorts(answers);
  const needsDataLoss = isDataLossNeeded(answers, found);
  const isOfShortRun = last === short?.last;
  const explained: Explained = {
    version: 1,
    kind: violation.kind,
    needsNoFault,
    ...(needs !== null && { needs }),
    ...(needsDataLoss === true && { needsDataLoss: true }),
    trigger:
      nearest === null || struck === null
        ? null
        : {
            window: struck.step.index + 1,
            text: triggerWords(struck.step, struck.call, found.plan),
            atMs: Math.round(struck.step.effectMs),
            ...(isOfShortRun && { isOfShortRun }),
            twins: [
              ...(failing === null ? [] : otherCaseLines(violation, failing.violation, isOfShortRun)),
              ...(muted === null ? [] : [muted.sentence]),
              ...(milder?.sentences ?? []).flatMap((line) =>
                line === passesWithKill && needsDataLoss === true ? [line, dataLossSentence] : line,
              ),
            ],
          },
    enough: best && {
      steps: roundWords(best.round, best.run.plan),
      rounds: best.rounds,
      seeds: seeds(fresh?.measured ?? []),
      failedSeeds: seeds(fresh?.measured.filter(({ outcome }) => outcome === 'fails') ?? []),
      passedWithoutFault: fresh?.passedWithoutFault ?? 0,
    },
    episodes: episodesOf(found.plan, best?.round.live ?? stored.last?.kept.slice(-1).map(({ index }) => index) ?? []),
    freshRunsInVain: fresh !== null && best === null && !isCutShort ? fresh.inVain : null,
    notNeeded: [
      ...(needsDataLoss === false ? [dataLoss] : []),
      ...(milder?.notNeeded ?? []),
      ...(spared > 0 ? [`${counted(spared, best === null ? 'later fault' : 'other fault')} of the run`] : []),
    ],
    gap,
    ...(isCutShort && lines.length > 0 && (nearest === null || best === null) && { soFar: lines }),
    runs: lines.length,
    directories: {
      failingTwin: failing?.files.directory ?? null,
      passingTwin: nearest?.run.files.directory ?? null,
      result: (best?.run ?? failing)?.files.directory ?? null,
    },
  };
  return { explained, twin: nearest?.sentence ?? null };
}

/** A run may lose several writes. Its first line names one of them, and the shortest run that fails may have only another. */
function otherCaseLines(named: Violation, shown: Violation, isOfShortRun: boolean): readonly string[] {
  if (isOfShortRun) return named.family === 'data' ? [`In that run, the failure is: ${shown.sentence}`] : [];
  const isSameCase =
    named.sentence === shown.sentence || named.operations?.some((index) => shown.operations?.includes(index));
  return named.family !== 'data' || isSameCase === true
    ? []
    : [`With no fault after this step, the failure is: ${shown.sentence}`];
}

function episodesOf({ schedule }: RunPlan, indexes: readonly number[]): readonly string[] {
  const names = indexes.map(
    (index) => schedule.findLast(({ episode }, at) => at <= index && episode !== undefined)?.episode,
  );
  return [...new Set(names.filter((name) => name !== undefined))];
}

function shownAnswers({ stored, short }: Answers): TriggerAnswers {
  return short?.struck && (short.last?.passing || stored.last === null) ? short : stored;
}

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
    milder.failing.plan.schedule[index];
  // The trigger may only bring to light what an earlier power failure has done.
  const planned = (needsDataLoss === true ? live.findLast(losesData) : undefined) ?? own ?? live.at(-1);
  if (planned === undefined) return null;
  const { cue: _cue, ...uncued } = planned;
  const step = planned === own && struck?.step.window.cue === undefined ? uncued : planned;
  // A step that waited for nothing has come near a call only by chance.
  const hasWaited =
    'cue' in step || step.hitWithinMs !== undefined || (struck !== null && 'rules' in struck.step.fault);
  const place = planned === own && hasWaited ? (struck?.call?.place ?? null) : null;
  const avoided = avoidedOf({ step, place, enough: live }, milder.failing.plan);
  // Any power failure may lose that data, and other bugs can mostly be reached with kills.
  return needsDataLoss === true ? widened(avoided) : avoided;
}
