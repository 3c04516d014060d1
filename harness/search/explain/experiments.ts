import { readHistory } from '#checker';
import { verdictOfShortRun } from '../../judge/proofs.ts';
import { isSameViolation, type Violation } from '../../judge/violation.ts';
import type { RunPlan } from '../../plan/run-plan.ts';
import { type SimulationOptions, simulatedWith } from '../../plan/tested-system.ts';
import type { RunFiles } from '../../run/run-store.ts';
import type { TestRunner } from '../../runner/test-runner.ts';
import { Laboratory } from '../laboratory/laboratory.ts';
import { type RepeatableRun } from '../laboratory/repeatable-run.ts';
import { SideFailures } from '../laboratory/side-failures.ts';
import { simulationCost } from '../run-cost.ts';
import { type BegunStep, begunSteps, type Waits, waitsIn } from './begun-steps.ts';

/** One run of a varied plan. `open`: it has failed in another way, or proves too little. */
export type Experiment = Readonly<{ plan: RunPlan; cost: number }> &
  (
    | Readonly<{ outcome: 'fails'; files: RunFiles; violation: Violation; steps: readonly BegunStep[]; waits: Waits }>
    | Readonly<{ outcome: 'passes'; files: RunFiles }>
    | Readonly<{ outcome: 'open' }>
  );

export type Failed = Extract<Experiment, { outcome: 'fails' }>;
export type Passed = Extract<Experiment, { outcome: 'passes' }>;

/** What the search for a cause needs, so that it can be tested without a simulator. */
export type Experimenter = Readonly<{
  /** `question`: what it is for, in words. @throws OutOfTime */
  run(plan: RunPlan, question: string, options?: Readonly<{ keepsMessages: boolean }>): Promise<Experiment>;
  /** What is left of the budget, in the unit of `cost`. It does not depend on the machine, so neither does the explanation. */
  left(): number;
}>;

/** The time limit or Ctrl-C has ended an experiment. */
export class OutOfTime extends Error {}

export type ExperimentsParts = Readonly<{
  open: RepeatableRun['open'];
  runner: TestRunner;
  store: string;
  deadline: AbortSignal;
  budget: number;
  wanted: Violation;
  /** The violations that come in nearly every run. A run that has only those has passed. */
  ignored: readonly Violation[];
  /** The options of a run that keeps its messages. */
  capturing: SimulationOptions;
}>;

const whyAside = 'It came up in an experiment that explained another failure, and may be another bug.';

/** Performs the experiments of one explanation. When it is disposed, it removes the runs that were not kept. */
export class Experiments implements Experimenter, Disposable {
  /** The runs that had another kind of failure. */
  readonly others: SideFailures = new SideFailures();
  /** The violations of each run that had the wanted one. */
  readonly seen: (readonly Violation[])[] = [];
  count = 0;
  /** Whether each node that does not start again counts as the wanted violation, whatever it says. */
  acceptsAnyFailedStart = false;
  readonly #parts: ExperimentsParts;
  readonly #lab: Laboratory;
  #spent = 0;

  constructor(parts: ExperimentsParts) {
    this.#parts = parts;
    this.#lab = new Laboratory(parts);
  }

  left(): number {
    return this.#parts.budget - this.#spent;
  }

  async run(plan: RunPlan, question: string, options?: Readonly<{ keepsMessages: boolean }>): Promise<Experiment> {
    const { runner } = this.#parts;
    const experiment = await this.#perform(plan, options?.keepsMessages === true);
    this.count += 1;
    this.#spent += experiment.cost;
    const answer = { fails: 'it fails', passes: 'it passes', open: 'no answer' }[experiment.outcome];
    (runner.log ?? runner.say)(`  ${question}: ${answer}`);
    return experiment;
  }

  keep(directory: string | null): void {
    this.#lab.settle(directory, true);
  }

  [Symbol.dispose](): void {
    this.#lab[Symbol.dispose]();
  }

  async #perform(plan: RunPlan, keepsMessages: boolean): Promise<Experiment> {
    const { open, runner, ignored, capturing, budget } = this.#parts;
    const trial = await this.#lab.run(plan, async () =>
      simulatedWith(await open(plan), keepsMessages ? capturing : {}),
    );
    if (trial === null) throw new OutOfTime();
    const { attempt, judged } = trial;
    if (judged === null) {
      (runner.log ?? runner.say)(`  an experiment could not run: ${attempt.sentence}`);
      return { plan, cost: budget / 10, outcome: 'open' };
    }
    const { judgement, cause, files } = judged;
    const ended = { plan, cost: simulationCost(files) };
    const wanted = { ...this.#parts.wanted, isAnyFailedStart: this.acceptsAnyFailedStart };
    this.others.addOthers(attempt, [wanted, ...ignored], whyAside);
    const violation = cause.violations.find((one) => isSameViolation(wanted, one));
    if (violation !== undefined) {
      this.seen.push(cause.violations);
      const { ops } = await readHistory(files.history);
      return { ...ended, outcome: 'fails', files, violation, steps: begunSteps(ops, plan), waits: waitsIn(ops) };
    }
    const isValid =
      cause.violations.every((one) => ignored.some((other) => isSameViolation(other, one))) &&
      verdictOfShortRun(judgement.findings.filter(({ verdict }) => verdict !== 'invalid')) === 'valid';
    return isValid ? { ...ended, outcome: 'passes', files } : { ...ended, outcome: 'open' };
  }
}
