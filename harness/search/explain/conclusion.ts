/** Decides what the experiments have shown. The result is data, and explanation-words.ts makes its sentences. */

import { easeText, parseEase, type Violation } from '#harness/judge';
import type { RunPlan } from '#harness/plan';
import type { Enough, Explained } from '#harness/report';
import type { WatchedHold } from '#simulator';
import {
  type Answers,
  isCoincidence,
  isDataLossNeeded,
  neededSorts,
  shownAnswers,
  withoutVoidAnswers,
} from './answers.ts';
import type { BegunStep } from './begun-steps.ts';
import { type Failed, measuredSeeds, type Passed } from './experimenter.ts';
import type { Round } from './fresh-plans.ts';
import type { Difference, Milder, Twin } from './milder-twins.ts';
import type { StruckCall } from './struck-call.ts';

/** The fields are those of `Explained`. */
export type Conclusion = Pick<
  Explained,
  | 'kind'
  | 'needsNoFault'
  | 'mayNeedNoFault'
  | 'needs'
  | 'fails'
  | 'needsDataLoss'
  | 'racing'
  | 'episodes'
  | 'freshRunsInVain'
  | 'directories'
> &
  Readonly<{
    trigger: StepTrigger | HoldTrigger | null;
    enough: (Omit<Enough, 'steps' | 'orders'> & Readonly<{ steps: EnoughRound | EnoughHolds }>) | null;
    notNeeded: readonly Spared[];
    gaps: readonly Gap[];
    /** Whether the experiments were stopped before they had shown both the trigger and the steps that are enough. */
    isUnfinished: boolean;
  }>;

export type StepTrigger = Readonly<{
  kind: 'step';
  step: BegunStep;
  call: StruckCall | null;
  /** That of the explained run. */
  plan: RunPlan;
  isOfShortRun: boolean;
  /** The violation of the failing twin; null: it is the one that was found. */
  otherCase: Violation | null;
  twins: readonly Twin[];
  /** The way in which the stored passing twin differs. */
  nearest: Difference;
}>;

export type HoldTrigger = Readonly<{ kind: 'hold'; hold: WatchedHold; isOfShortRun: boolean }>;

export type EnoughRound = Readonly<{ kind: 'round'; round: Round; plan: RunPlan }>;

/** `during`: what is known about the other faults; null: the holds need none. */
export type EnoughHolds = Readonly<{
  kind: 'holds';
  sites: readonly string[];
  last: WatchedHold | null;
  during: Pick<Conclusion, 'enough' | 'trigger'> | null;
}>;

/** A part of the run that the failure does not need. */
export type Spared =
  | Readonly<{ kind: 'data-loss' | 'holds' | 'all-faults' }>
  | Readonly<{ kind: 'later-faults' | 'other-faults' | 'other-places'; count: number }>
  | Milder;

/** A reason why an explanation is incomplete. */
export type Gap =
  | Readonly<{ kind: 'cut-short'; hasControl: boolean }>
  | Readonly<{ kind: 'ended-early' | 'not-again' | 'not-repeated' | 'no-twin' | 'only-timing' }>
  | Readonly<{ kind: 'last-hold'; hold: WatchedHold }>;

export type Circumstances = Readonly<{ found: Failed; isCutShort: boolean }>;

/** The conclusion about the steps of a run. `withRace` adds that about its holds. Pure. */
export function conclusion(given: Answers, { found, isCutShort }: Circumstances): Conclusion {
  const answers = withoutVoidAnswers(given);
  const { stored, fresh } = answers;
  const { last, milder } = shownAnswers(answers);
  const best = fresh?.best ?? null;
  const failing = milder?.failing ?? last?.failing;
  const shown = shownTrigger(answers, found);
  const needs = neededSorts(answers);
  const fails = failsText(answers);
  const needsDataLoss = isDataLossNeeded(answers, found);
  const gap = gapOf(answers, { isCutShort, hasTrigger: shown !== null });
  return {
    kind: found.violation.kind,
    needsNoFault: last?.kept.length === 0,
    ...(gap === null && fresh?.mayNeedNoFault === true && { mayNeedNoFault: true }),
    ...(needs !== null && { needs }),
    ...(fails !== null && { fails }),
    ...(needsDataLoss === true && { needsDataLoss }),
    trigger: shown?.trigger ?? null,
    enough: best && {
      steps: { kind: 'round', round: best.round, plan: best.run.plan },
      rounds: best.rounds,
      ...measuredSeeds(fresh?.measured ?? []),
      passedWithoutFault: fresh?.passedWithoutFault ?? 0,
    },
    episodes: episodesOf(found.plan, best?.round.live ?? stored.last?.kept.slice(-1).map(({ index }) => index) ?? []),
    freshRunsInVain: fresh !== null && best === null && !isCutShort ? fresh.inVain : null,
    notNeeded: [
      ...(needsDataLoss === false ? [{ kind: 'data-loss' } as const] : []),
      ...(milder?.notNeeded ?? []),
      ...sparedFaults(answers, found),
    ],
    gaps: gap === null ? [] : [gap],
    isUnfinished: isCutShort && (shown === null || best === null),
    directories: {
      failingTwin: failing?.files.directory ?? null,
      passingTwin: shown?.passing.files.directory ?? null,
      result: (best?.run ?? failing)?.files.directory ?? null,
    },
  };
}

/** It has only what twins have shown to be needed, or the same bug would later seem to come from easier steps. */
function failsText(answers: Answers): string | null {
  const ease = answers.fresh?.isMinimal === true ? answers.fresh.ease : null;
  if (ease === null || ease.failed === 0 || ease.steps.length === 0) return null;
  const { twins = [] } = shownAnswers(answers).milder ?? {};
  const passed = twins.flatMap(({ difference, run }) => (run.outcome === 'passes' ? difference.kind : []));
  const needed = [
    ...(passed.includes('across-call') ? ['aimed'] : []),
    ...(passed.includes('one-node') ? ['wide'] : []),
  ];
  const steps = ease.steps.map((step, at) =>
    step.replaceAll(/(aimed|wide) /g, (all, word: string) =>
      at === ease.steps.length - 1 && needed.includes(word) ? all : '',
    ),
  );
  const text = easeText({ ...ease, steps });
  return parseEase(text) === null ? null : text;
}

/** A step is called the trigger only if a run that differs in nothing else has passed. */
function shownTrigger(answers: Answers, found: Failed): Readonly<{ trigger: StepTrigger; passing: Passed }> | null {
  const { last, milder, struck, doesRepeat } = shownAnswers(answers);
  if (last === null || struck === null || !doesRepeat || hasOnlyShiftedTiming(answers)) return null;
  const muted: readonly Twin<Passed>[] = last.passing ? [{ difference: { kind: 'muted' }, run: last.passing }] : [];
  const nearest = milder?.nearest ?? muted[0];
  if (nearest === undefined) return null;
  const isOfShortRun = last === answers.short?.last;
  const { violation } = milder?.failing ?? last.failing;
  const isOtherCase = found.violation.family === 'data' && (isOfShortRun || !isSameCase(found.violation, violation));
  const trigger: StepTrigger = {
    kind: 'step',
    ...struck,
    plan: found.plan,
    isOfShortRun,
    otherCase: isOtherCase ? violation : null,
    twins: [...muted, ...(milder?.twins ?? [])],
    nearest: nearest.difference,
  };
  return { trigger, passing: nearest.run };
}

/** Whether the last step that is known is one of the stored run, and a fresh cluster has failed without it. */
function hasOnlyShiftedTiming(answers: Answers): boolean {
  return isCoincidence(answers) && shownAnswers(answers) === answers.stored;
}

/** A run may lose several writes. Its first line names one of them, and the shortest run that fails may have only another. */
function isSameCase(named: Violation, shown: Violation): boolean {
  const isShared = (index: number): boolean => shown.operations?.includes(index) === true;
  return named.sentence === shown.sentence || named.operations?.some(isShared) === true;
}

function gapOf(answers: Answers, { isCutShort, hasTrigger }: Record<'isCutShort' | 'hasTrigger', boolean>): Gap | null {
  const { last, doesRepeat } = shownAnswers(answers);
  if (!doesRepeat) return { kind: 'not-repeated' };
  if (isCutShort) return { kind: 'cut-short', hasControl: hasControl(answers) };
  if (answers.hasEndedEarly) return { kind: 'ended-early' };
  if (last === null) return { kind: 'not-again' };
  return hasTrigger || last.kept.length === 0 || hasOnlyShiftedTiming(answers) ? null : { kind: 'no-twin' };
}

function hasControl(answers: Answers): boolean {
  const { last } = shownAnswers(answers);
  const isTwinCalm = last?.kept.length === 1 && last.passing !== null;
  return answers.calm?.outcome === 'passes' || isTwinCalm || answers.fresh?.hasControl === true;
}

function sparedFaults(answers: Answers, { steps }: Failed): readonly Spared[] {
  const { last } = shownAnswers(answers);
  const enough = answers.fresh?.best?.round.live;
  const faults = steps.filter(({ isIdle }) => !isIdle).length;
  const count = faults - ((enough ?? last?.kept)?.length ?? faults);
  if (last?.kept.length === 0 || count <= 0) return [];
  return [{ kind: enough === undefined ? 'later-faults' : 'other-faults', count }];
}

function episodesOf({ schedule }: RunPlan, indexes: readonly number[]): readonly string[] {
  const names = indexes.map(
    (index) => schedule.steps.findLast(({ episode }, at) => at <= index && episode !== undefined)?.episode,
  );
  return [...new Set(names.filter((name) => name !== undefined))];
}
