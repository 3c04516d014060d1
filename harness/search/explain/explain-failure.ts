/** Explains a failing simulated run by experiments. A run repeats exactly, so one thing can be changed while all before it stays the same. */

import type { Ease, Violation } from '#harness/judge';
import { type ClockMargin, type Explained, removeRun } from '#harness/report';
import { readOps } from '#harness/stored';
import { type RepeatableRun, storedViolations } from '../lab/repeatable-run.ts';
import { simulationCost } from '../lab/run-cost.ts';
import type { SideFailure } from '../lab/side-failures.ts';
import {
  explainingRuns,
  followsAddedFault,
  type NeededFaults,
  neededFaults,
  recoveryFaultsBefore,
} from './added-steps.ts';
import { type Answers, isTelling, unanswered, withoutVoidAnswers } from './answers.ts';
import type { Avoided } from './avoidance.ts';
import { avoidedIn } from './avoided-in.ts';
import { begunSteps, lastIntactMs, mentionedMs, usualWriteMs, waitsIn } from './begun-steps.ts';
import { conclusion } from './conclusion.ts';
import { type Experimenter, type Failed, OutOfTime } from './experimenter.ts';
import { Experiments, type ExperimentsParts } from './experiments.ts';
import { explanationWords, passingTwinSentence, withAddedFaults } from './explanation-words.ts';
import { KeptExperiments } from './kept-experiments.ts';
import { marginQuestion } from './margin/margin-question.ts';
import { MarginSearch } from './margin/margin-search.ts';
import { askQuestions, type Questions } from './questions.ts';
import { withRace } from './race-conclusion.ts';
import { runHolds } from './run-holds.ts';
import { explainScene } from './scenes/explain-scene.ts';
import { storeExplained } from './store-explained.ts';

export type FailingRun = Pick<RepeatableRun, 'files' | 'plan' | 'open'>;

export type ExperimentsRequest = Pick<ExperimentsParts, 'runner' | 'store' | 'deadline' | 'ignored'> &
  Pick<Questions, 'suspected'> &
  Readonly<{ violation: Violation }>;

export type ExplainRequest = ExperimentsRequest &
  Omit<Questions, 'found'> &
  Readonly<{
    workers: number;
    /** Whether the violation is the first of its run, so that the run gets the explanation too. */
    isOwnPage: boolean;
    /** Whether it uses the experiments that an earlier command has left (default: false). */
    resumes?: boolean;
    /** The experiments that have confirmed the failure. The explanation goes on with them, and disposes of them (default: none). */
    begun?: Experiments | undefined;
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
  /** The steps that are enough, with their rate. Absent: none are known, or they need the delay of a thread. */
  ease?: Ease;
}>;

/** An explanation may cost this many times what its run did, or `least` if that is more. The last experiment may go beyond that. */
const budget = { runs: 12, least: 650_000 } as const;

/**
 * Stores the explanation in the runs that it names. After an interrupt it has the answers so far, and the run keeps its experiments.
 * @throws StoreFull, or OutOfTime if it `resumes` and has not got as far as the earlier command
 */
export async function explainFailure(run: FailingRun, request: ExplainRequest): Promise<ExplainedFailure> {
  const ofScene = await explainScene(run, request);
  if (ofScene !== null) return ofScene;
  const { isOwnPage, violation, runner, resumes = false } = request;
  using lab = request.begun ?? (await openExperiments(run, request));
  const kept = isOwnPage ? new KeptExperiments(run.files, violation.kind, runner.say) : null;
  try {
    if (kept !== null) lab.keepIn(kept);
    if (resumes) await lab.resume();
    const { isFinished, ...failure } = await explainWith(lab, run, request);
    const named = [...Object.values(failure.explained.directories), ...failure.others.map((one) => one.directory)];
    if (isFinished) kept?.end(named);
    return failure;
  } catch (error) {
    // The runs may have filled the disk, or be the cause of the error.
    if (!(error instanceof OutOfTime)) kept?.keepOnly(() => false);
    throw error;
  }
}

async function explainWith(
  lab: Experiments,
  run: FailingRun,
  request: ExplainRequest,
): Promise<ExplainedFailure & Readonly<{ isFinished: boolean }>> {
  const { isOwnPage, runner, deadline } = request;
  const { lines } = lab;
  const remedy = isOwnPage ? '"replay" or "shrink" goes on with them.' : '"shrink" finishes them.';
  const { found, given, needed, isCutShort } = await askAll(lab, request);
  const clockMargin = await askForMargin(lab, { found, given, isCutShort });
  const answers = withoutVoidAnswers(given);
  const concluded = withRace(conclusion(given, { found, isCutShort }), given.race, { found, isCutShort });
  const explained = { ...withAddedFaults(explanationWords(concluded, { lines, remedy }), needed), clockMargin };
  const others = lab.others.all.map(({ directory }) => directory);
  for (const directory of [...Object.values(explained.directories), ...others]) lab.keep(directory);
  const isStopped = isCutShort || (clockMargin?.isFinished === false && (deadline.aborted || runner.stop.aborted));
  const stored = { explained, difference: passingTwinSentence(concluded), isOwnPage, others };
  const hasMessages = await storeExplained(run, { ...stored, isCutShort: isStopped && isOwnPage }, request);
  // The questions about holds come last, so an interrupt may leave a race that looks like a bug of its other faults.
  const mayBeRace =
    isCutShort && (answers.fresh?.best?.run ?? found).plan.races !== undefined && explained.racing === undefined;
  const isSettled = !mayBeRace && (explained.needsNoFault || explained.enough !== null || isTelling(answers.stored));
  const avoided = avoidedIn(answers, explained);
  const ease = explained.needsNoFault ? { failed: 1, tries: 1, steps: [] } : answers.fresh?.ease;
  return {
    explained,
    ...(ease && explained.racing === undefined && { ease }),
    avoided,
    seen: lab.seen,
    others: lab.others.all,
    isSettled,
    isFinished: !isStopped && hasMessages,
  };
}

/** `found`: the run that the answers are about. It is an experiment if added faults have become its steps. */
type Inquiry = { found: Failed; given: Answers; needed: NeededFaults | null; isCutShort: boolean };

/** The question about the test of recovery comes first if its fault was the latest. Otherwise it is asked of the short runs, which cost less. */
async function askAll(lab: Experiments, request: ExplainRequest): Promise<Inquiry> {
  const inquiry: Inquiry = { found: lab.found, given: unanswered(), needed: null, isCutShort: false };
  const askOfSteps = (): Promise<void> => {
    const { found, given } = inquiry;
    // The steps that are new against a baseline are those of the stored run.
    const questions = { ...request, found, ...(found !== lab.found && { failedAgain: undefined }) };
    return lab.answer(
      (real) => askQuestions(questions, given, real),
      (guessing) => askQuestions(questions, unanswered(), guessing),
      request.workers,
      found,
    );
  };
  const findsNewSteps = async (runs: readonly Failed[]): Promise<boolean> => {
    const ask = async (real: Experimenter): Promise<void> => void (inquiry.needed = await neededFaults(runs, real));
    await lab.answer(ask, ask, 1);
    const found = inquiry.needed?.asSteps ?? null;
    if (found !== null) Object.assign(inquiry, { found, given: unanswered() });
    return found !== null;
  };
  try {
    if (followsAddedFault(lab.found)) await findsNewSteps([lab.found]);
    await askOfSteps();
    if (inquiry.found === lab.found && (await findsNewSteps(explainingRuns(inquiry.given)))) await askOfSteps();
  } catch (error) {
    if (!(error instanceof OutOfTime)) throw error;
    inquiry.isCutShort = true;
  }
  return inquiry;
}

/** It comes last, and has a budget of its own. Each of its runs follows from the costs of those before, so none starts early. */
async function askForMargin(
  lab: Experiments,
  { found, given, isCutShort }: Omit<Inquiry, 'needed'>,
): Promise<ClockMargin | null> {
  const question = isCutShort ? null : marginQuestion(given, found);
  if (question === null) return null;
  const search = new MarginSearch(question);
  const ask = (real: Experimenter): Promise<void> =>
    search.find((plan, words) => real.run(plan, words, { isAnyWrongData: true }));
  await lab.answer(ask, ask, 1);
  return search.margin;
}

export async function openExperiments(
  { files, plan, open }: FailingRun,
  request: ExperimentsRequest,
): Promise<Experiments> {
  const found = await failedRun({ files, plan }, request.violation);
  // If a run has several violations, or the answers decide whether it is new, the later violations of an experiment matter too.
  const isOnly = (await storedViolations(files)).length === 1 && request.ignored.length === 0;
  const endsEarly = plan.endsAtViolation !== true && isOnly && request.suspected === undefined;
  return new Experiments({
    ...request,
    open,
    found,
    endsEarly,
    budget: Math.max(budget.least, budget.runs * found.cost),
  });
}

export async function failedRun({ files, plan }: Omit<FailingRun, 'open'>, violation: Violation): Promise<Failed> {
  const ops = await readOps(files);
  const course = {
    steps: begunSteps(ops, plan),
    waits: waitsIn(ops),
    added: recoveryFaultsBefore(ops, violation),
    holds: runHolds(files, ops, violation),
    violation,
    mentionedMs: mentionedMs(ops, violation),
    intactMs: lastIntactMs(ops, violation),
    writeMs: usualWriteMs(ops),
  };
  return { outcome: 'fails', plan, files, cost: simulationCost(files), ...course };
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
