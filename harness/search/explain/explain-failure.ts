/**
 * Explains a failing simulated run by experiments. A run repeats exactly, so one thing can be changed while all before it stays the same.
 * The questions come in this order: Does it fail without faults? Which is the last step that it needs? Does a milder twin of that step
 * suffice? Which steps are enough in a fresh cluster, and how often do they fail? docs/contributing/search.md has the reasons.
 */

import { readHistory } from '#checker';
import { counted } from '#foundation';
import { tellingSorts, triggerSorts } from '#nemesis';
import { SourceLines } from '../../coverage/index.ts';
import { type Violation } from '../../judge/violation.ts';
import type { Explained } from '../../report/explained.ts';
import { readCapture } from '../../report/messages/read-capture.ts';
import { removeRun } from '../laboratory/remove-run.ts';
import { type RepeatableRun } from '../laboratory/repeatable-run.ts';
import type { SideFailure } from '../laboratory/side-failures.ts';
import { rawCapture, rawName } from '../replay-messages.ts';
import { simulationCost } from '../run-cost.ts';
import { type Avoided, avoidedOf, widened } from './avoidance.ts';
import { type BegunStep, begunSteps } from './begun-steps.ts';
import { candidateRounds, withoutSteps } from './candidate-rounds.ts';
import { EnoughSteps } from './enough-steps.ts';
import { Experiments, type ExperimentsParts, type Failed, OutOfTime } from './experiments.ts';
import { performedSteps } from './fresh-plans.ts';
import { type LastStep, lastStep, type StoredSteps } from './last-step.ts';
import { type MilderTwins, milderTwins } from './milder-twins.ts';
import { roundWords, triggerWords } from './step-words.ts';
import { storeExplained } from './store-explained.ts';
import { type StruckCall, struckCall } from './struck-call.ts';

export type FailingRun = Pick<RepeatableRun, 'files' | 'plan' | 'open'>;

/**
 * `isOwnPage`: whether the violation is the first of its run, so that the run gets the explanation too. `knowsDamagedStart`: the
 * hunt has explained a start that fails after a power failure, so the questions end when this one turns out to be another.
 */
export type ExplainRequest = Pick<ExperimentsParts, 'runner' | 'store' | 'deadline' | 'ignored'> &
  Readonly<{
    violation: Violation;
    workers: number;
    isOwnPage: boolean;
    knowsDamagedStart?: boolean;
    /** The sorts of trigger of other bugs with the same violation. Steps without them are tried first, or the experiments would drift to those bugs. */
    suspected?: readonly string[];
    /** Whether the questions end as soon as the trigger is shown to be a suspected one (default: false). */
    endsAtSuspect?: boolean;
  }>;

/** An explanation, and what else its experiments have shown. `avoided` null: no step is known that a hunt could avoid. */
export type ExplainedFailure = Readonly<{
  explained: Explained;
  avoided: Avoided | null;
  /** The violations of each experiment that failed in the explained way. */
  seen: readonly (readonly Violation[])[];
  others: readonly SideFailure[];
  /** Whether `explained.needs` is all that the failure needs. Otherwise an earlier step of another sort may be needed too. */
  isSettled: boolean;
}>;

/**
 * An explanation may cost this many times what its run did, or about a minute of CPU time if that is more. The last experiment may go beyond
 * that, and the twins have to be compared. Milder twins leave enough for `freshRuns` in a fresh cluster. The trigger of a short run takes
 * about `shortTwins` whole runs of it.
 */
const budget = { runs: 12, least: 650_000, freshRuns: 4, shortTwins: 2 } as const;

/** The answers about the trigger of one run. */
type TriggerAnswers = {
  last: LastStep | null;
  milder: MilderTwins | null;
  /** The last step, as the mildest failing twin has it. */
  struck: Readonly<{ step: BegunStep; call: StruckCall | null }> | null;
};

/** What the questions have found so far. `short`: the trigger of the short run, if that of the stored run was a coincidence. */
type Answers = { stored: TriggerAnswers; fresh: EnoughSteps | null; short: TriggerAnswers | null };

/** Stores the explanation in the runs that it names. After an interrupt it has the answers so far. @throws StoreFull */
export async function explainFailure(run: FailingRun, request: ExplainRequest): Promise<ExplainedFailure> {
  const { files, plan, open } = run;
  const { violation, workers, suspected = [] } = request;
  const isSuspected = (sorts: readonly string[]): boolean =>
    tellingSorts(sorts).every((sort) => suspected.includes(sort));
  let hasEndedEarly = false;
  const lines = new SourceLines();
  const steps = begunSteps((await readHistory(files.history)).ops, plan);
  const mayEndNodes = steps.some(({ fault }) => ['crash', 'kill', 'power'].includes(fault.kind));
  using lab = new Experiments({
    ...request,
    open,
    wanted: violation,
    budget: Math.max(budget.least, budget.runs * simulationCost(files)),
    capturing: { capture: rawName, ...(mayEndNodes && { coverage: lines.option }) },
  });
  const answers: Answers = { stored: noAnswers(), fresh: null, short: null };
  const ask = async (): Promise<void> => {
    const { stored } = answers;
    await askForTrigger({ plan, steps, signMs: violation.atMs }, stored, { lab, lines });
    const { last, milder, struck } = stored;
    // A list of operations fits only its own run.
    if (last === null || milder === null || plan.operations !== undefined) return;
    // Lost data leaves any garbage, and a node has other words for each kind of it.
    lab.acceptsAnyFailedStart = violation.isAtStart === true && milder.needsDataLoss;
    if (lab.acceptsAnyFailedStart && request.knowsDamagedStart === true) return;
    hasEndedEarly = request.endsAtSuspect === true && isTelling(stored) && isSuspected(neededSorts(answers) ?? []);
    if (hasEndedEarly) return;
    const candidates = candidateRounds(milder.failing.plan, last.kept, struck);
    const rounds = [...withoutSteps(candidates, (step) => isSuspected(triggerSorts(step.plan))), ...candidates];
    const index = last.kept.at(-1)?.index ?? 0;
    const fresh = new EnoughSteps({ stored: milder.failing.plan, rounds, last: index, lab, workers });
    answers.fresh = fresh;
    await fresh.find();
    if (fresh.best !== null && isCoincidence(answers) && fresh.hasRoomFor(budget.shortTwins)) {
      const { run: short } = fresh.best;
      const own = begunSteps((await readHistory(short.files.history)).ops, short.plan);
      answers.short = noAnswers();
      const course = { plan: short.plan, steps: own, signMs: short.violation.atMs, needsFault: true };
      await askForTrigger(course, answers.short, { lab, lines });
    }
    hasEndedEarly = request.endsAtSuspect === true && isSuspected(neededSorts(answers) ?? []);
    if (!hasEndedEarly) await fresh.measure();
  };
  const isCutShort = await ask().then(
    () => false,
    (error: unknown) => {
      if (error instanceof OutOfTime) return true;
      throw error;
    },
  );
  const { explained, twin } = conclusion(answers, { violation, steps, isCutShort, hasEndedEarly, runs: lab.count });
  for (const directory of [...Object.values(explained.directories), ...lab.others.all.map((other) => other.directory)])
    lab.keep(directory);
  await storeExplained(run, { explained, difference: twin, isOwnPage: request.isOwnPage });
  const isSettled = explained.needsNoFault || explained.enough !== null || isTelling(answers.stored);
  return { explained, avoided: avoidedIn(answers, explained), seen: lab.seen, others: lab.others.all, isSettled };
}

/** Removes the runs of the other failures that nobody `takes`. One run may have several of them, or belong to the explanation. */
export function discardOthers(
  { explained, others }: ExplainedFailure,
  takes: (other: SideFailure) => boolean,
  say: (line: string) => void,
): void {
  const kept = [...Object.values(explained.directories), ...others.filter(takes).map(({ directory }) => directory)];
  for (const { directory } of others) if (!kept.includes(directory)) removeRun(directory, say);
}

function noAnswers(): TriggerAnswers {
  return { last: null, milder: null, struck: null };
}

/** Fills in `answers` one by one, so that an interrupt loses none. @throws OutOfTime */
async function askForTrigger(
  course: StoredSteps,
  answers: TriggerAnswers,
  { lab, lines }: Readonly<{ lab: Experiments; lines: SourceLines }>,
): Promise<void> {
  answers.last = await lastStep(course, lab);
  const index = answers.last?.kept.at(-1)?.index;
  if (answers.last === null || index === undefined) return;
  const { failing } = answers.last;
  answers.struck = await struckIn(failing, index, lines);
  const mayRun = (): boolean => lab.left() > budget.freshRuns * failing.cost;
  answers.milder = await milderTwins(failing, index, { lab, mayRun });
  if (answers.milder.failing !== failing) answers.struck = await struckIn(answers.milder.failing, index, lines);
}

/** The sorts of the steps that are enough, or else of the last step that is needed. Null: no experiment has shown them. */
function neededSorts({ stored, fresh }: Answers): readonly string[] | null {
  if (stored.last?.kept.length === 0) return [];
  if (!fresh?.best) return keptSorts(stored).at(-1) ?? null;
  const live = performedSteps(fresh.best.round).filter(({ isMuted }) => isMuted !== true);
  return [...new Set(live.flatMap(({ plan }) => triggerSorts(plan)))];
}

/** The sorts of each step up to the trigger, in the mildest run that fails. */
function keptSorts({ last, milder }: TriggerAnswers): readonly (readonly string[])[] {
  const steps = (last?.kept ?? []).flatMap(({ index }) => milder?.failing.plan.schedule[index] ?? []);
  return steps.map(({ plan }) => triggerSorts(plan));
}

/** Whether the last step says as much as all earlier ones could. A partition may only bring to light what a wrong clock has done. */
function isTelling(answers: TriggerAnswers): boolean {
  const sorts = keptSorts(answers);
  const own = sorts.at(-1);
  if (own === undefined) return false;
  return answers.milder?.needsDataLoss === true || tellingSorts(sorts.flat()).every((sort) => own.includes(sort));
}

/** If a fresh cluster fails without the last step of the stored run, that step has only shifted the timing. */
function isCoincidence({ stored, fresh }: Answers): boolean {
  return fresh?.best?.round.live.includes(stored.struck?.step.index ?? -1) === false;
}

async function struckIn({ files, plan }: Failed, index: number, lines: SourceLines): Promise<TriggerAnswers['struck']> {
  const step = begunSteps((await readHistory(files.history)).ops, plan).find((one) => one.index === index);
  return step === undefined ? null : { step, call: struckCall(step, await readCapture(rawCapture(files)), lines) };
}

type Circumstances = Readonly<{
  violation: Violation;
  steps: readonly BegunStep[];
  isCutShort: boolean;
  hasEndedEarly: boolean;
  runs: number;
}>;

const withoutIt = 'Without this step, and with everything before it unchanged, the run passes.';

/** `twin`: the sentence about the nearest passing twin; null: there is none. Pure. */
function conclusion(
  answers: Answers,
  { violation, steps, isCutShort, hasEndedEarly, runs }: Circumstances,
): Readonly<{ explained: Explained; twin: string | null }> {
  const { stored, fresh, short } = answers;
  const { last, milder, struck } = shownAnswers(answers);
  const best = fresh?.best ?? null;
  const failing = milder?.failing ?? last?.failing ?? null;
  const muted = last?.passing ? { run: last.passing, sentence: withoutIt } : null;
  const isIdle = isCoincidence(answers) && last === stored.last;
  const nearest = struck === null || isIdle ? null : (milder?.nearest ?? muted);
  const needsNoFault = last?.kept.length === 0;
  const faults = steps.filter(({ isIdle }) => !isIdle).length;
  const spared = last === null || needsNoFault ? 0 : faults - (best?.round.live.length ?? last.kept.length);
  const seeds = (some: readonly Readonly<{ plan: Readonly<{ seed: number }> }>[]): readonly number[] =>
    some.map(({ plan }) => plan.seed);
  const gap = isCutShort
    ? 'A time limit or Ctrl-C has stopped the experiments. "shrink" makes them all.'
    : hasEndedEarly
      ? 'The experiments ended when the sort of the trigger was clear. "shrink" makes them all.'
      : last === null
        ? 'The run did not fail again, so no experiment was possible. "replay" shows what has changed.'
        : needsNoFault || nearest !== null || isIdle
          ? null
          : 'No step is called the trigger, because the run without the last one did not pass either: it ended unknown, or failed in another way.';
  const needs = neededSorts(answers);
  const explained: Explained = {
    version: 1,
    kind: violation.kind,
    needsNoFault,
    ...(needs !== null && { needs }),
    ...(!isIdle && milder?.needsDataLoss === true && { needsDataLoss: true }),
    trigger:
      nearest === null || struck === null
        ? null
        : {
            window: struck.step.index + 1,
            text: triggerWords(struck.step, struck.call),
            atMs: Math.round(struck.step.effectMs),
            ...(last === short?.last && { isOfShortRun: true }),
            twins: [...(muted === null ? [] : [muted.sentence]), ...(milder?.sentences ?? [])],
          },
    enough: best && {
      steps: roundWords(best.round, best.run.plan.nodes),
      rounds: best.rounds,
      seeds: seeds(fresh?.measured ?? []),
      failedSeeds: seeds(fresh?.measured.filter(({ outcome }) => outcome === 'fails') ?? []),
    },
    episodes: episodesOf(stored.last, best?.round.live),
    freshRunsInVain: fresh !== null && best === null && !isCutShort ? fresh.inVain : null,
    notNeeded: [
      ...(milder?.notNeeded ?? []),
      ...(spared > 0 ? [`${counted(spared, best === null ? 'later fault' : 'other fault')} of the run`] : []),
    ],
    gap,
    runs,
    directories: {
      failingTwin: failing?.files.directory ?? null,
      passingTwin: nearest?.run.files.directory ?? null,
      result: (best?.run ?? failing)?.files.directory ?? null,
    },
  };
  return { explained, twin: nearest?.sentence ?? null };
}

/** `live`: the indexes of the steps that are enough; undefined: only the last step is known. */
function episodesOf(last: LastStep | null, live: readonly number[] | undefined): readonly string[] {
  const schedule = last?.failing.plan.schedule ?? [];
  const indexes = live ?? last?.kept.slice(-1).map(({ index }) => index) ?? [];
  const names = indexes.map(
    (index) => schedule.findLast(({ episode }, at) => at <= index && episode !== undefined)?.episode,
  );
  return [...new Set(names.filter((name) => name !== undefined))];
}

function shownAnswers({ stored, short }: Answers): TriggerAnswers {
  return short?.struck && short.last?.passing ? short : stored;
}

function avoidedIn(answers: Answers, { trigger, needsDataLoss }: Explained): Avoided | null {
  const { fresh } = answers;
  const { milder, struck } = shownAnswers(answers);
  const live = fresh?.best ? performedSteps(fresh.best.round).filter(({ isMuted }) => isMuted !== true) : [];
  const step = trigger === null ? live.at(-1) : milder?.failing.plan.schedule[trigger.window - 1];
  if (step === undefined || milder === null) return null;
  const place = trigger === null ? null : (struck?.call?.place ?? null);
  const avoided = avoidedOf({ step, place, enough: live }, milder.failing.plan.nodes);
  // Any power failure may lose that data, and other bugs can mostly be reached with kills.
  return needsDataLoss === true ? widened(avoided) : avoided;
}
