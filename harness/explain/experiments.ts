import { readHistory } from '#checker';
import { SourceLines } from '../coverage/index.ts';
import { isSameViolation, type Violation } from '../failure/violation.ts';
import { verdictOfShortRun } from '../judge/proofs.ts';
import { Laboratory } from '../lab/laboratory.ts';
import { type RepeatableRun } from '../lab/repeatable-run.ts';
import { simulationCost } from '../lab/run-cost.ts';
import type { Attempt } from '../lab/search.ts';
import { SideFailures } from '../lab/side-failures.ts';
import { simulatedWith } from '../plan/tested-system.ts';
import { rawCapture, rawName } from '../replay/replay-messages.ts';
import { readCapture } from '../report/messages/read-capture.ts';
import type { TestRunner } from '../runner/test-runner.ts';
import { type BegunStep, begunSteps, mentionedMs, waitsIn } from './begun-steps.ts';
import { EarlyRuns } from './early-runs.ts';
import { type Asked, type Experiment, type Failed, keyOf, OutOfTime } from './experimenter.ts';
import { likelyRuns, type Rehearsal } from './likely-runs.ts';
import { runHolds } from './run-holds.ts';
import { type StruckCall, struckCall } from './struck-call.ts';

export type ExperimentsParts = Readonly<{
  open: RepeatableRun['open'];
  runner: TestRunner;
  store: string;
  deadline: AbortSignal;
  budget: number;
  /** The run that is explained, with the wanted violation. */
  found: Failed;
  /** The violations that come in nearly every run. A run that has only those has passed. */
  ignored: readonly Violation[];
}>;

type Performed = Readonly<{ experiment: Experiment; attempt: Attempt }>;

const whyAside = 'It came up in an experiment that explained another failure, and may be another bug.';

/**
 * Performs the experiments of one explanation. Only the runs that a search has asked for count, so the number of workers changes no result.
 * When it is disposed, it removes the runs that were not kept.
 */
export class Experiments implements Disposable {
  /** The runs that had another kind of failure. */
  readonly others: SideFailures = new SideFailures();
  /** The violations of each run that had the wanted one. */
  readonly seen: (readonly Violation[])[] = [];
  /** Each question with its answer. */
  readonly lines: string[] = [];
  readonly #parts: ExperimentsParts;
  readonly #lab: Laboratory;
  readonly #runs = new EarlyRuns((asked, unwanted) => this.#perform(asked, unwanted));
  readonly #source = new SourceLines();

  constructor(parts: ExperimentsParts) {
    this.#parts = parts;
    this.#lab = new Laboratory(parts);
  }

  get found(): Failed {
    return this.#parts.found;
  }

  /** Makes a run before the search. It counts when the search asks for it. `unwanted` aborts it. @throws OutOfTime */
  async prepare(asked: Asked, unwanted: AbortSignal): Promise<Experiment> {
    const performed = await this.#perform(asked, unwanted);
    this.#runs.adopt(asked, performed);
    return performed.experiment;
  }

  /** Answers the questions of `search`. `rehearsed` is the same search, without any effect. @throws OutOfTime */
  async answer(search: Rehearsal['search'], rehearsed: Rehearsal['search'], workers: number): Promise<void> {
    const { budget, found } = this.#parts;
    const costs = new Map<string, number>();
    const rehearsal: Rehearsal = {
      search: rehearsed,
      budget,
      known: (asked) => this.#runs.known(asked)?.experiment,
      guessed: ({ plan }, outcome) => ({
        ...found,
        ...(plan.seed !== found.plan.seed && { steps: [], waits: new Map(), intactMs: null }),
        plan,
        outcome,
        cost: [...costs.values()].at(-1) ?? found.cost,
      }),
    };
    try {
      await search({
        left: () => [...costs.values()].reduce((left, cost) => left - cost, budget),
        run: async (plan, question, options) => {
          const asked = { plan, ...options };
          const performed = await this.#runs.result(asked, workers, () => likelyRuns(rehearsal));
          if (!costs.has(keyOf(asked))) this.#count(asked, question, performed);
          costs.set(keyOf(asked), performed.experiment.cost);
          return performed.experiment;
        },
      });
    } finally {
      await this.#runs.stop();
    }
  }

  keep(directory: string | null): void {
    this.#lab.settle(directory, true);
  }

  [Symbol.dispose](): void {
    this.#lab[Symbol.dispose]();
  }

  #count({ isAnyFailedStart = false }: Asked, question: string, { experiment, attempt }: Performed): void {
    const { runner, found, ignored } = this.#parts;
    const { log = runner.say } = runner;
    if (attempt.directory === null) log(`  an experiment could not run: ${attempt.sentence}`);
    this.others.addOthers(attempt, [{ ...found.violation, isAnyFailedStart }, ...ignored], whyAside);
    if (experiment.outcome === 'fails') this.seen.push(attempt.violations ?? []);
    const answer = { fails: 'it fails', passes: 'it passes', open: 'no answer' }[experiment.outcome];
    this.lines.push(`${question}: ${answer}`);
    log(`  ${question}: ${answer}`);
  }

  async #perform(asked: Asked, unwanted: AbortSignal): Promise<Performed> {
    const { plan, keepsMessages = false, isAnyFailedStart = false } = asked;
    const { open, ignored, found, budget } = this.#parts;
    const mayEndNodes = found.steps.some(({ fault }) => ['crash', 'kill', 'power'].includes(fault.kind));
    const capturing = { capture: rawName, ...(mayEndNodes && { coverage: this.#source.option }) };
    const opened = async () => simulatedWith(await open(plan), keepsMessages ? capturing : {});
    const trial = await this.#lab.run(plan, opened, { unwanted, hasPages: false });
    if (trial === null) throw new OutOfTime();
    const { attempt, judged } = trial;
    if (judged === null) return { attempt, experiment: { plan, cost: budget / 10, outcome: 'open' } };
    const { judgement, cause, files } = judged;
    const made = { plan, cost: simulationCost(files), files };
    const violation = cause.violations.find((one) => isSameViolation({ ...found.violation, isAnyFailedStart }, one));
    if (violation === undefined) {
      const isValid =
        cause.violations.every((one) => ignored.some((other) => isSameViolation(other, one))) &&
        verdictOfShortRun(judgement.findings.filter(({ verdict }) => verdict !== 'invalid')) === 'valid';
      return { attempt, experiment: { ...made, outcome: isValid ? 'passes' : 'open' } };
    }
    const calls = new Map<number, StruckCall | null>();
    const callOf = async (step: BegunStep): Promise<StruckCall | null> => {
      if (!calls.has(step.index))
        calls.set(step.index, struckCall(step, await readCapture(rawCapture(files)), this.#source));
      return calls.get(step.index) ?? null;
    };
    const { ops } = await readHistory(files.history);
    const course = {
      steps: begunSteps(ops, plan),
      waits: waitsIn(ops),
      mentionedMs: mentionedMs(ops, violation),
      holds: runHolds(files, ops, violation),
      ...(keepsMessages && { callOf }),
    };
    return { attempt, experiment: { ...made, ...course, outcome: 'fails', violation } };
  }
}
