import { readHistory } from '#checker';
import { counted, invariant, orElse } from '#foundation';
import { SourceLines } from '#harness/coverage';
import type { Judgement, Violation } from '#harness/judge';
import { verdictOfShortRun } from '#harness/judge';
import { type RunPlan, simulatedWith, withoutEarlyEnd } from '#harness/plan';
import { readCapture, readResults } from '#harness/report';
import type { TestRunner } from '#harness/run';
import { type RunFiles, runFiles } from '#harness/stored';
import { Laboratory, storedAttempt, type Trial } from '../lab/laboratory.ts';
import { isSameViolation } from '../lab/related-violations.ts';
import type { RepeatableRun } from '../lab/repeatable-run.ts';
import { simulationCost } from '../lab/run-cost.ts';
import { hasInputsOf, isSameBefore, runDifference } from '../lab/run-difference.ts';
import type { Attempt } from '../lab/search.ts';
import { readPlanFor } from '../lab/short-plan.ts';
import { SideFailures } from '../lab/side-failures.ts';
import { captureIn, rawName } from '../replay/replay-messages.ts';
import { isWholeSimulation } from '../replay/replay-simulation.ts';
import { recoveryFaultsBefore } from './added-steps.ts';
import { afterGrace } from './after-grace.ts';
import { type BegunStep, begunSteps, mentionedMs, usualWriteMs, waitsIn } from './begun-steps.ts';
import { EarlyRuns } from './early-runs.ts';
import { type Asked, type Experiment, type Failed, keyOf, OutOfTime, type Passed } from './experimenter.ts';
import type { KeptExperiments } from './kept-experiments.ts';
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
  /** Whether each experiment ends at its violation, although the run that was found did not. */
  endsEarly: boolean;
}>;

type IsWanted = (violation: Violation) => boolean;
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
  readonly #runs = new EarlyRuns((asked, unwanted) => this.#recall(asked) ?? this.#perform(asked, unwanted));
  /** By directory. */
  readonly #asked = new Map<string, Asked>();
  /** By question. Runs with other seeds or timing may have the same one. */
  readonly #tries = new Map<string, number>();
  readonly #source = new SourceLines();
  #kept: KeptExperiments | null = null;
  /** Whether the kept runs are known to be those of the local build. */
  #trustsKept = false;

  constructor(parts: ExperimentsParts) {
    this.#parts = parts;
    this.#lab = new Laboratory(parts);
  }

  get found(): Failed {
    return this.#parts.found;
  }

  /** From now on, `kept` gets each run that counts. */
  keepIn(kept: KeptExperiments): void {
    this.#kept = kept;
  }

  /** Lets the kept runs answer their questions, if the local build has made them. One of them is made again to see that. @throws OutOfTime */
  async resume(): Promise<void> {
    const { open, found, runner } = this.#parts;
    const [kept, sample] = [this.#kept, this.#kept?.sample];
    if (kept === null || sample === undefined) return;
    const opened = async (one: RunPlan) => simulatedWith(await open(one), this.#listingLines);
    const trial = await this.#lab.run(readPlanFor(found.plan, sample), opened, { hasPages: false });
    if (trial === null) throw new OutOfTime();
    const again = trial.judged?.files;
    const isOfBuild = (run: RunFiles): boolean => again !== undefined && orElse(() => hasInputsOf(run, again), false);
    const repeats = again !== undefined && isOfBuild(sample) && runDifference(sample, again, found.plan.nodes) === null;
    kept.keepOnly((run) => repeats && isOfBuild(run));
    this.#trustsKept = true;
    runner.say(
      repeats
        ? `  going on after ${counted(kept.count, 'earlier experiment')}`
        : '  the earlier experiments do not repeat with this build, so they begin again',
    );
  }

  /** Makes a run before the search. It counts when the search asks for it. `unwanted` aborts it. @throws OutOfTime */
  async prepare(asked: Asked, unwanted: AbortSignal): Promise<Experiment> {
    const performed = await this.#perform(asked, unwanted);
    this.#runs.adopt(asked, performed);
    return performed.experiment;
  }

  /** Answers the questions of `search`. `rehearsed` is the same search, without any effect. `found`: the run that they are about. @throws OutOfTime */
  async answer(
    search: Rehearsal['search'],
    rehearsed: Rehearsal['search'],
    workers: number,
    found: Failed = this.#parts.found,
  ): Promise<void> {
    const { budget } = this.#parts;
    const costs = new Map<string, number>();
    const rehearsal: Rehearsal = {
      search: rehearsed,
      budget,
      known: (asked) => this.#runs.known(asked)?.experiment,
      guessed: ({ plan, keepsMessages }, outcome) => ({
        ...found,
        ...(keepsMessages === true && { callOf: async () => null }),
        ...(plan.seed !== found.plan.seed && { steps: [], waits: new Map(), intactMs: null }),
        plan,
        outcome,
        cost: [...costs.values()].at(-1) ?? found.cost,
      }),
    };
    try {
      await search({
        left: () => [...costs.values()].reduce((left, cost) => left - cost, budget),
        repeats: (twins, ms) => this.#repeats(twins, ms),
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

  #count(asked: Asked, question: string, { experiment, attempt }: Performed): void {
    const { runner, found, ignored } = this.#parts;
    const { log = runner.say } = runner;
    if (attempt.directory === null) log(`  an experiment could not run: ${attempt.sentence}`);
    else if (this.#kept?.add(asked, attempt.directory) === true) this.keep(attempt.directory);
    const wanted = (attempt.violations ?? []).filter((one) => this.#isWanted(asked, one));
    this.others.addOthers(attempt, [found.violation, ...wanted, ...ignored], whyAside);
    if (experiment.outcome === 'fails' && asked.isAnyWrongData !== true) this.seen.push(attempt.violations ?? []);
    const answer = { fails: 'it fails', passes: 'it passes', open: 'no verdict' }[experiment.outcome];
    const tries = (this.#tries.get(question) ?? 0) + 1;
    this.#tries.set(question, tries);
    const line = `${question}${tries === 1 ? '' : `, try ${tries}`}: ${answer}`;
    this.lines.push(line);
    log(`  ${line}`);
  }

  #isWanted({ isAnyFailedStart = false, isAnyWrongData = false }: Asked, one: Violation): boolean {
    const { found, ignored } = this.#parts;
    if (isSameViolation({ ...found.violation, isAnyFailedStart }, one)) return true;
    const isData = ({ family, isCustom }: Violation): boolean => family === 'data' && isCustom !== true;
    return (
      isAnyWrongData && [found.violation, one].every(isData) && !ignored.some((other) => isSameViolation(other, one))
    );
  }

  async #repeats([{ files, plan }, passing]: readonly [Failed, Passed], ms: number): Promise<boolean> {
    if (await isSameBefore([files, passing.files], plan.nodes, ms)) return true;
    // A muted step may have had an effect before its time, so only the very same plan can tell.
    const asked = this.#asked.get(files.directory);
    invariant(asked !== undefined, 'a failing twin is an experiment', { directory: files.directory });
    const { directory } = (await this.#perform(asked, this.#parts.deadline)).attempt;
    const isComparable = directory !== null && [files, runFiles(directory)].every(isWholeSimulation);
    return !isComparable || runDifference(files, runFiles(directory), plan.nodes) === null;
  }

  /** Only a step that ends a node is told with its line in the source. */
  get #listingLines(): Readonly<{ coverage?: SourceLines['option'] }> {
    const mayEndNodes = this.found.steps.some(({ fault }) => ['crash', 'kill', 'power'].includes(fault.kind));
    return mayEndNodes ? { coverage: this.#source.option } : {};
  }

  /** The run ends as soon as it has shown the wanted violation. Its stored plan has the marks for that, so it repeats. */
  async #trial({ plan, keepsMessages = false }: Asked, unwanted: AbortSignal, isWanted: IsWanted): Promise<Trial> {
    const { open, found, endsEarly } = this.#parts;
    const capturing = { capture: rawName, ...this.#listingLines };
    const opened = async (one: RunPlan) => simulatedWith(await open(one), keepsMessages ? capturing : {});
    const run = async (one: RunPlan): Promise<Trial> => {
      const trial = await this.#lab.run(one, opened, { unwanted, hasPages: false });
      if (trial === null) throw new OutOfTime();
      return trial;
    };
    if (found.violation.family === 'stuck') return run({ ...plan, endsAtOutage: true });
    if (!endsEarly && plan.endsAtViolation !== true) return run(plan);
    const early = await run({ ...plan, endsAtViolation: true });
    // Another violation may have ended it before the wanted one could come.
    const isCut =
      early.judged?.judgement.facts.endedEarlyMs !== undefined && !early.judged.cause.violations.some(isWanted);
    return isCut ? run(withoutEarlyEnd(plan)) : early;
  }

  #recall(asked: Asked): Promise<Performed> | undefined {
    const files = this.#trustsKept ? this.#kept?.answerTo(asked) : undefined;
    return files && this.#judged(asked, storedAttempt(files), files, readResults(files).findings);
  }

  async #perform(asked: Asked, unwanted: AbortSignal): Promise<Performed> {
    const { attempt, judged } = await this.#trial(asked, unwanted, (one) => this.#isWanted(asked, one));
    if (judged !== null) return this.#judged(asked, attempt, judged.files, judged.judgement.findings);
    return { attempt, experiment: { plan: asked.plan, cost: this.#parts.budget / 10, outcome: 'open' } };
  }

  async #judged(asked: Asked, attempt: Attempt, files: RunFiles, findings: Judgement['findings']): Promise<Performed> {
    const { plan, keepsMessages = false } = asked;
    const { ignored } = this.#parts;
    const { violations = [] } = attempt;
    const made = { plan, cost: simulationCost(files), files };
    const violation = violations.find((one) => this.#isWanted(asked, one));
    if (violation === undefined) {
      const isValid =
        violations.every((one) => ignored.some((other) => isSameViolation(other, one))) &&
        verdictOfShortRun(findings.filter(({ verdict }) => verdict !== 'invalid')) === 'valid';
      return { attempt, experiment: { ...made, outcome: isValid ? 'passes' : 'open' } };
    }
    this.#asked.set(files.directory, asked);
    const calls = new Map<number, StruckCall | null>();
    const callOf = async (step: BegunStep): Promise<StruckCall | null> => {
      if (!calls.has(step.index)) calls.set(step.index, await this.#callOf(step, files));
      return calls.get(step.index) ?? null;
    };
    const { ops } = await readHistory(files.history);
    const course = {
      steps: begunSteps(ops, plan),
      waits: waitsIn(ops),
      added: recoveryFaultsBefore(ops, violation),
      mentionedMs: mentionedMs(ops, violation),
      writeMs: usualWriteMs(ops),
      holds: runHolds(files, ops, violation),
      ...(keepsMessages && { callOf }),
    };
    return { attempt, experiment: { ...made, ...course, outcome: 'fails', violation } };
  }

  /** @throws OutOfTime */
  async #callOf(step: BegunStep, files: RunFiles): Promise<StruckCall | null> {
    const signal = afterGrace(this.#parts);
    const part = { isOnlyCalls: true, untilMs: step.window.endNs / 1e6 + 1, signal };
    try {
      return struckCall(step, await readCapture(captureIn(files), part), this.#source);
    } catch (error) {
      throw signal.aborted ? new OutOfTime() : error;
    }
  }
}
