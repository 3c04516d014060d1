/**
 * Explains a failing simulated run by experiments. A run repeats exactly, so one thing can be changed while all before it stays the same.
 * The questions come in this order: Does it fail without faults? Which is the last step that it needs? Does a milder twin of that step
 * suffice? Which steps are enough in a fresh cluster, and how often do they fail? docs/contributing/search.md has the reasons.
 */

import { readHistory } from '#checker';
import { tellingSorts, triggerSorts } from '#nemesis';
import { SourceLines } from '../../coverage/index.ts';
import { type Violation } from '../../judge/violation.ts';
import { type Explained } from '../../report/explained.ts';
import { readCapture } from '../../report/messages/read-capture.ts';
import { varied } from '../laboratory/edit-plan.ts';
import { removeRun } from '../laboratory/remove-run.ts';
import { type RepeatableRun } from '../laboratory/repeatable-run.ts';
import type { SideFailure } from '../laboratory/side-failures.ts';
import { rawCapture, rawName } from '../replay-messages.ts';
import { simulationCost } from '../run-cost.ts';
import { explainScene } from '../scenes/explain-scene.ts';
import {
  type Answers,
  isCoincidence,
  isTelling,
  mildestPlan,
  neededSorts,
  noAnswers,
  type TriggerAnswers,
} from './answers.ts';
import { type Avoided } from './avoidance.ts';
import { begunSteps } from './begun-steps.ts';
import { candidateRounds, withoutSteps } from './candidate-rounds.ts';
import { avoidedIn, conclusion } from './conclusion.ts';
import { EnoughSteps } from './enough-steps.ts';
import { Experiments, type ExperimentsParts, type Failed, OutOfTime } from './experiments.ts';
import { lastStep, type StoredSteps } from './last-step.ts';
import { losesData, milderTwins, withoutDataLoss } from './milder-twins.ts';
import { storeExplained } from './store-explained.ts';
import { struckCall } from './struck-call.ts';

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
    /** What to do if the experiments are cut short, as a sentence (default: use `shrink`). */
    remedy?: string;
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

/** Stores the explanation in the runs that it names. After an interrupt it has the answers so far. @throws StoreFull */
export async function explainFailure(run: FailingRun, request: ExplainRequest): Promise<ExplainedFailure> {
  const ofScene = await explainScene(run, request);
  if (ofScene !== null) return ofScene;
  const { files, plan, open } = run;
  const { violation, workers, suspected = [], remedy = '"shrink" makes them all.' } = request;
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
    if (!milder.needsDataLoss && milder.failing.plan.schedule.some(losesData)) {
      const kills = varied(milder.failing.plan, milder.failing.plan.schedule.map(withoutDataLoss));
      stored.withKills = await lab.run(kills, 'with kills in place of all power failures');
    }
    hasEndedEarly = request.endsAtSuspect === true && isTelling(stored) && isSuspected(neededSorts(answers) ?? []);
    if (hasEndedEarly) return;
    const mildest = mildestPlan(stored) ?? plan;
    const candidates = candidateRounds(mildest, last.kept, struck).map((round) => ({
      ...round,
      steps: round.steps.map((one) => ({ ...one, wait: milder.failing.waits.get(one.index) })),
    }));
    const rounds = [...withoutSteps(candidates, (step) => isSuspected(triggerSorts(step.plan))), ...candidates];
    const index = last.kept.at(-1)?.index ?? 0;
    const keepsDataLoss = lab.acceptsAnyFailedStart || (milder.needsDataLoss && isSuspected(['restart']));
    const fresh = new EnoughSteps({ stored: mildest, rounds, last: index, lab, workers, keepsDataLoss });
    answers.fresh = fresh;
    await fresh.find();
    if (fresh.withoutFault !== null) return;
    if (fresh.best !== null && isCoincidence(answers) && fresh.hasRoomFor(budget.shortTwins)) {
      const { run: short } = fresh.best;
      answers.short = noAnswers();
      const course = { plan: short.plan, steps: short.steps, signMs: short.violation.atMs, needsFault: true };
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
  const calm = answers.fresh?.withoutFault ?? null;
  if (calm !== null) {
    // The steps have only shifted the timing, so all answers about them are void.
    answers.stored = { ...noAnswers(), last: { kept: [], failing: calm, passing: null } };
    [answers.fresh, answers.short] = [null, null];
  }
  const { explained, twin } = conclusion(answers, {
    violation,
    steps,
    isCutShort,
    hasEndedEarly,
    remedy,
    runs: lab.count,
  });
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

async function struckIn(
  { files, steps }: Failed,
  index: number,
  lines: SourceLines,
): Promise<TriggerAnswers['struck']> {
  const step = steps.find((one) => one.index === index);
  return step === undefined ? null : { step, call: struckCall(step, await readCapture(rawCapture(files)), lines) };
}
