import { join } from 'node:path';
import { errorLine, OperatingError, StoreFull, UsageError } from '#foundation';
import { triesFolder } from '../../environments/left-overs/index.ts';
import { verdictOfShortRun } from '../../judge/proofs.ts';
import type { RunPlan } from '../../plan/run-plan.ts';
import { type SimulationOptions, simulatedWith } from '../../plan/tested-system.ts';
import type { Symptom } from '../../report/cause/symptoms.ts';
import type { RunEvent } from '../../run/run-event.ts';
import type { RunFiles } from '../../run/run-store.ts';
import type { TestRunner } from '../../runner/test-runner.ts';
import { fingerprintOf, type RepeatableRun, simulationCost } from '../plan-search.ts';
import { removeRun } from '../remove-run.ts';
import { SideFailures } from '../side-failures.ts';

/** One run of a varied plan. `open`: it has failed in another way, or proves too little. */
export type Experiment = Readonly<{ plan: RunPlan; cost: number }> &
  (
    | Readonly<{ outcome: 'fails'; files: RunFiles; symptom: Symptom }>
    | Readonly<{ outcome: 'passes'; files: RunFiles }>
    | Readonly<{ outcome: 'open' }>
  );

export type Failed = Extract<Experiment, { outcome: 'fails' }>;
export type Passed = Extract<Experiment, { outcome: 'passes' }>;

/** What the search for a cause needs, so that it can be tested without a simulator. */
export type Laboratory = Readonly<{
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
  /** The kind of symptom that is explained. */
  wanted: string;
  /** The kinds that come in nearly every run. A run that has only those has passed. */
  ignored: readonly string[];
  /** The options of a run that keeps its messages. */
  capturing: SimulationOptions;
}>;

const whyAside = 'It came up in an experiment that explained another failure, and may be another bug.';

/** Performs the experiments of one explanation. When it is disposed, it removes the runs that were not kept. */
export class Experiments implements Laboratory, Disposable {
  /** The runs that began with another kind of failure. */
  readonly others: SideFailures = new SideFailures();
  /** The symptoms of each run that had the wanted one. */
  readonly seen: (readonly Symptom[])[] = [];
  count = 0;
  /** Whether each node that does not start again counts as the wanted symptom, whatever it says. */
  acceptsAnyFailedStart = false;
  readonly #parts: ExperimentsParts;
  readonly #owned = new Set<string>();
  #spent = 0;

  constructor(parts: ExperimentsParts) {
    this.#parts = parts;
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
    if (directory !== null) this.#owned.delete(directory);
  }

  [Symbol.dispose](): void {
    for (const directory of this.#owned) removeRun(directory, this.#parts.runner.say);
  }

  async #perform(plan: RunPlan, keepsMessages: boolean): Promise<Experiment> {
    const { open, runner, store, deadline, wanted, ignored, capturing } = this.#parts;
    const abandon = AbortSignal.any([deadline, runner.stop]);
    const observe = (event: RunEvent): void => {
      if (event.kind === 'opened') this.#owned.add(event.directory);
    };
    try {
      abandon.throwIfAborted();
      const test = simulatedWith(await open(plan), keepsMessages ? capturing : {});
      const { judgement, cause, files } = await runner.run(test, { store: join(store, triesFolder), abandon, observe });
      abandon.throwIfAborted();
      const ended = { plan, cost: simulationCost(files) };
      const symptoms = cause.symptoms.filter(({ kind }) => kind === wanted || !ignored.includes(kind));
      const symptom = symptoms.find(
        ({ kind, isAtStart }) => kind === wanted || (this.acceptsAnyFailedStart && isAtStart === true),
      );
      if (symptom !== undefined) {
        this.seen.push(cause.symptoms);
        return { ...ended, outcome: 'fails', files, symptom };
      }
      const [other] = symptoms;
      if (other === undefined) {
        const isValid =
          verdictOfShortRun(judgement.findings.filter(({ verdict }) => verdict !== 'invalid')) === 'valid';
        return isValid ? { ...ended, outcome: 'passes', files } : { ...ended, outcome: 'open' };
      }
      const { sentence, kind } = other;
      const failure = {
        sentence,
        kind,
        fingerprint: fingerprintOf(judgement),
        directory: files.directory,
        why: whyAside,
      };
      this.others.add(failure);
      return { ...ended, outcome: 'open' };
    } catch (error) {
      if (abandon.aborted) throw new OutOfTime();
      if (error instanceof StoreFull || !(error instanceof OperatingError || error instanceof UsageError)) throw error;
      (runner.log ?? runner.say)(`  an experiment could not run: ${errorLine(error)}`);
      return { plan, cost: this.#parts.budget / 10, outcome: 'open' };
    }
  }
}
