/** Tries the findings of a hunt on an earlier build. docs/contributing/search.md has the order of its questions. */

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { errorLine, orElse, UsageError } from '#foundation';
import { tellingSorts } from '#nemesis';
import { type Change, reachedIn } from '../coverage/index.ts';
import { type ExplainedFailure, failedRun } from '../explain/explain-failure.ts';
import { type Standing } from '../failure/sent-finding.ts';
import { isSameViolation, mayFollow, saysLittle, type Violation } from '../failure/violation.ts';
import { withMuted, withoutRaces } from '../lab/edit-plan.ts';
import { Laboratory, type OpenTest, type Trial } from '../lab/laboratory.ts';
import { storedViolations } from '../lab/repeatable-run.ts';
import { traitsOf } from '../plan/environment-traits.ts';
import { type RunPlan } from '../plan/run-plan.ts';
import { type SimulationOptions, simulatedWith } from '../plan/tested-system.ts';
import { type BuildRun, type ShowingContext, showDifference } from '../replay/show-difference.ts';
import type { ReportedDifference } from '../report/builds-compared.ts';
import { type BuildDifference } from '../run/build-difference.ts';
import { programsOf } from '../run/kept-programs.ts';
import { readJson } from '../run/run-store.ts';
import { readSimulationRecord } from '../run/simulation-record.ts';
import { readPlan } from '../run/stored-run.ts';
import { Comparison } from './comparison.ts';
import { explainedPlan } from './explained-plan.ts';
import { type Observed, observed } from './onset.ts';
import { firstPairPlans } from './pair-plans.ts';
import { type Build, type Inputs, inputsOf, type SharedLaunch } from './same-build.ts';
import { type Suspect } from './suspect.ts';
import { comparedTwin, standingByFiles, type Twin } from './twin.ts';

/** An earlier build. Its functions take a plan of the tested program. */
export type BaselineSystem = Readonly<{
  /** Its definition and the tested one, as the user has named them. */
  source: string;
  tested: string;
  /** `source` with its settings. */
  title: string;
  /** The keys of both definitions, as the user has written them (default: they are not known). */
  definitions?: Readonly<Record<'old' | 'now', unknown>>;
  /** Gives its nodes the workloads and checks of the tested definition. */
  open: OpenTest;
  /** Gives them those of their own definition. */
  openAlone: OpenTest;
  /** Null: the two definitions start their nodes in different ways. */
  sharedLaunch(plan: RunPlan): SharedLaunch | null;
}>;

/** `leftMs`: the time until the limit of the hunt. `canEndEarly`: whether a run can end at its first violation. */
export type BaselineParts = Readonly<
  { system: BaselineSystem; lab: Laboratory; leftMs: () => number; canEndEarly: boolean } & Record<
    'say' | 'log',
    (line: string) => void
  >
>;

const inSameRun: Standing = { is: 'baseline', evidence: 'the baseline makes the same run, with the same violation' };
const atSameStep: Standing = {
  is: 'baseline',
  evidence: 'the baseline fails at the same step of the same plan and seed',
};
const untriedTrigger: Standing = {
  is: 'undecided',
  evidence: 'the builds differ before it, and the time ended before the baseline had run its trigger',
};

const sameDamage: Standing = {
  is: 'baseline',
  evidence: 'the baseline has it too, and both builds fail alike to start after the loss of unsynced data',
};

export class Baseline {
  readonly #parts: BaselineParts;
  #open: OpenTest;
  #change: Change | null = null;
  /** What its nodes have read in its first run. It stands in for a run that the time limit has cut off. */
  #firstInputs: Inputs | null = null;
  /** Its first run, which has no faults, and the kinds of violation that it has had all the same. */
  #calm: Readonly<{ plan: RunPlan; kinds: readonly string[] }> | null = null;
  /** The sorts of trigger of its findings. */
  readonly #sorts = new Set<string>();
  /** By the directory of a failing run. */
  readonly #twins = new Map<string, Twin>();
  /** The kinds of violation that the tested program has had. */
  readonly #kindsNow = new Set<string>();
  /** The kinds that the baseline has had in any run. */
  readonly #kindsOld = new Set<string>();
  /** Whether pairs of runs have shown that both builds fail alike to start after the loss of unsynced data. */
  #sharesDamagedStart = false;
  /** The kinds that pairs of runs have found to be old. On real nodes they need no second look, if the baseline fails at the same step. */
  readonly #compared = new Set<string>();
  /** The explanations whose steps both builds have run. */
  readonly #comparedSteps = new WeakSet<ExplainedFailure>();

  constructor(parts: BaselineParts) {
    this.#parts = parts;
    this.#open = parts.system.open;
  }

  /** Makes one short run, which shows its programs to `change`. Returns a name that changes with any file of its programs; null: they are not known. @throws UsageError */
  async identify(calm: RunPlan, change: Change | null): Promise<string | null> {
    const { system, say } = this.#parts;
    this.#change = change;
    const options = change === null ? {} : { coverage: change.baselineOption };
    let trial = await this.#trial(calm, options);
    if (trial?.judged === null) {
      // A new check may ask for something that only the tested build offers.
      const why = errorLine(trial.error);
      this.#open = system.openAlone;
      trial = await this.#trial(calm, options);
      if (trial?.judged) say(`the baseline keeps its own checks, because it cannot run with the tested ones: ${why}`);
    }
    if (trial === null) return null;
    if (trial.judged === null)
      throw new UsageError(`the baseline ${system.source} cannot run: ${errorLine(trial.error)}`);
    const { files } = trial.judged;
    this.#firstInputs = trial.inputs;
    this.#calm = { plan: calm, kinds: (trial.attempt.violations ?? []).map(({ kind }) => kind) };
    change?.addBaseline(reachedIn(files));
    const record = readSimulationRecord(files);
    if (record === null) return null;
    const digests = [...programsOf(record)].map(([, digest]) => digest).toSorted();
    const definition = orElse(() => readFileSync(system.source, 'utf8'), system.source);
    const { system: planned }: RunPlan & Readonly<{ system?: Readonly<{ set: object }> }> = trial.judged.judgement.plan;
    const parts = [digests, definition, planned?.set, readJson(files.images)];
    return `baseline:${createHash('sha256').update(JSON.stringify(parts)).digest('hex')}`;
  }

  /** `isBrief`: whether the hunt has its answer already, so that only the same plan and seed are worth a run. */
  async standingOf(suspect: Suspect, isBrief: boolean): Promise<Standing> {
    const twin = await this.#twinOf(suspect);
    const difference = twin.differences.get(suspect.violation.kind) ?? { kind: 'unknown' };
    const standing =
      twin.byFiles ??
      (await this.#byTwin(suspect, twin)) ??
      (isBrief
        ? { is: 'undecided', evidence: 'the hunt ends at its first new finding, so this one was not compared' }
        : await this.#byPairs(suspect, twin, difference));
    return difference.kind === 'unknown' ? standing : { ...standing, difference };
  }

  /** Later runs avoid the trigger of an old violation, and that may be milder than the steps which the baseline has had. Null: it is old too. */
  async standingOfTrigger(suspect: Suspect, failure: ExplainedFailure | null): Promise<Standing | null> {
    const { kind } = suspect.violation;
    const twin = await this.#twinOf(suspect);
    if (twin.byFiles !== null || (failure !== null && this.#comparedSteps.has(failure))) return null;
    // The builds have differed, and only one run of the baseline speaks for the change.
    const ifLate = twin.atSameStep.has(kind) && !this.#compared.has(kind) ? untriedTrigger : null;
    const standing = await this.#comparison(suspect, twin).secondLook(explainedPlan(suspect, failure), ifLate);
    if (standing === null) this.#compared.add(kind);
    return standing;
  }

  /** Shows where a run that has got its standing first differs from that of the baseline. Null: that is not known. */
  async show(tested: BuildRun, context: Omit<ShowingContext, 'change'>): Promise<ReportedDifference | null> {
    const files = this.#twins.get(tested.files.directory)?.files ?? null;
    if (files === null) return null;
    const baseline = { files, plan: readPlan(files), open: async () => this.#open(tested.plan) };
    return showDifference({ tested, baseline }, { ...context, change: this.#change });
  }

  /** Whether it makes the very same run, to its end. Then nothing in that run can hide a bug of the change. */
  async makesSameRun(run: Suspect['run']): Promise<boolean> {
    return (await this.#twinOf({ run })).isWhollySame;
  }

  /** Whether it has had such a violation with the steps of this run of the tested program. */
  hasShown({ kind }: Violation, directory: string): boolean {
    return this.#twins.get(directory)?.seen.has(kind) === true;
  }

  /** The steps that have shown a violation of this run to be new. Undefined: they were those of the whole run. */
  newRound({ kind }: Violation, directory: string): Comparison['newRound'] {
    return this.#twins.get(directory)?.newRounds.get(kind);
  }

  /** Takes what experiments have shown about one of its findings. */
  learn(needs: readonly string[]): void {
    for (const sort of tellingSorts(needs)) this.#sorts.add(sort);
  }

  /** What the same plan and seed show on the baseline. Null: too little. */
  async #byTwin(suspect: Suspect, twin: Twin): Promise<Standing | null> {
    const { violation, run } = suspect;
    const { kind } = violation;
    if (await this.#failsMoreEasily(suspect))
      return {
        is: 'undecided',
        evidence: 'the baseline has it without any fault, and this build does not, so it may be another bug',
      };
    if (twin.inSameRun.has(kind)) return inSameRun;
    if (!twin.atSameStep.has(kind)) return null;
    if (readSimulationRecord(run.files) !== null || this.#compared.has(kind)) return atSameStep;
    // Real nodes get no explanation, and so their second look cannot wait for one.
    const standing = await this.#comparison(suspect, twin).secondLook(explainedPlan(suspect, null));
    if (standing === null) this.#compared.add(kind);
    return standing ?? atSameStep;
  }

  async #byPairs(suspect: Suspect, twin: Twin, difference: BuildDifference): Promise<Standing> {
    const { violation, run } = suspect;
    const comparison = this.#comparison(suspect, twin);
    // If the baseline has the same crash, only its trigger can be new, and the explanation finds that sooner.
    const isLikelyOld = !saysLittle(violation) && this.#kindsOld.has(violation.kind) && suspect.canExplain;
    const plans = isLikelyOld ? [] : firstPairPlans(await failedRun(run, violation), difference);
    const first = await comparison.first(plans);
    if (first?.is === 'new' && comparison.dependsOnBranch) return (await this.#rechecked(suspect, comparison)) ?? first;
    if (first?.is === 'new') twin.newRounds.set(violation.kind, comparison.newRound);
    if (first !== null) return first;
    // The counts decide the status of the hunt, so the explanation must leave time for them.
    const deadline = this.#afterShare(1 / 2);
    const knowsDamagedStart = this.#sharesDamagedStart && this.#kindsOld.has(violation.kind);
    const suspected = saysLittle(violation) ? [...this.#sorts] : [];
    const failure = await suspect.explain({ suspected, knowsDamagedStart, deadline });
    if (failure !== null) this.#comparedSteps.add(failure);
    const explained = explainedPlan(suspect, failure);
    const standing = knowsDamagedStart && explained.isDamagedStart ? sameDamage : await comparison.last(explained);
    if (standing.is === 'baseline') this.#compared.add(violation.kind);
    this.#sharesDamagedStart ||= standing.is === 'baseline' && explained.isDamagedStart;
    return standing;
  }

  /** A new finding is explained in any case, so this costs only two runs of the baseline. Null: it stays new, also if the time ends. */
  async #rechecked(suspect: Suspect, comparison: Comparison): Promise<Standing | null> {
    this.#parts.say(
      '  from the moment at which the builds part, only this one fails; experiments now look for the steps',
    );
    const hasOld = saysLittle(suspect.violation) && this.#sorts.size > 0;
    const question = { ...(hasOld && { suspected: [...this.#sorts] }), newRound: comparison.newRound };
    const failure = await suspect.explain({ ...question, deadline: this.#afterShare(3 / 4) });
    if (!failure?.explained.enough && failure?.explained.needsNoFault !== true) return null;
    this.#comparedSteps.add(failure);
    return comparison.recheck(explainedPlan(suspect, failure));
  }

  /** Aborts after a share of the time that is left. */
  #afterShare(share: number): AbortSignal {
    return AbortSignal.timeout(Math.ceil(Math.min(Math.max(0, this.#parts.leftMs() * share), 2 ** 31 - 1)));
  }

  #comparison({ violation, run: { plan }, attempt }: Suspect, { runs, seen, violations }: Twin): Comparison {
    const { log, canEndEarly } = this.#parts;
    const isAlone = violations.every((one) => isSameViolation(violation, one) || mayFollow(one, violation));
    const isSimulated = traitsOf(plan.environment).isVirtual;
    const earlyEnd = {
      ...(isSimulated && canEndEarly && isAlone && { endsAtViolation: true }),
      ...(isSimulated && violation.family === 'stuck' && { endsAtOutage: true }),
    };
    return new Comparison({
      violation,
      plan,
      isSimulated,
      log,
      shortened: (one) => ({ ...one, ...earlyEnd }),
      run: async (build, one) => {
        const key = JSON.stringify([build, one]);
        const ended = runs.get(key) ?? (await (build === 'now' ? attempt(one) : this.#run(one)));
        runs.set(key, ended);
        for (const { kind } of (build === 'baseline' && ended?.violations) || []) seen.add(kind);
        return ended;
      },
      isOnBaseline: () => seen.has(violation.kind),
      // A bug that only the baseline has may end its runs before they get that far. A user's check comes last, and hides only its own messages.
      mayHide: ({ kind, isCustom = false }) => !this.#kindsNow.has(kind) && (!isCustom || violation.isCustom === true),
    });
  }

  /** A baseline that fails anyway, for example because it lacks what a new check asks for, also fails at every step of a new bug. */
  async #failsMoreEasily({ violation, run, attempt }: Suspect): Promise<boolean> {
    if (this.#calm?.kinds.includes(violation.kind) !== true) return false;
    for (const plan of [this.#calm.plan, withMuted(withoutRaces(run.plan), () => true)])
      if ((await attempt(plan))?.violations?.some((one) => isSameViolation(violation, one))) return false;
    return true;
  }

  async #twinOf({ run }: Pick<Suspect, 'run'>): Promise<Twin> {
    const twin = this.#twins.get(run.files.directory) ?? (await this.#runTwin(run));
    this.#twins.set(run.files.directory, twin);
    return twin;
  }

  async #runTwin(run: Suspect['run']): Promise<Twin> {
    const { system, lab } = this.#parts;
    const violations = await storedViolations(run.files);
    for (const { kind } of violations) this.#kindsNow.add(kind);
    const trial = await this.#trial(run.plan);
    const twin = await comparedTwin({ ...run, violations }, trial);
    if (twin.files === null) lab.settle(trial?.attempt.directory ?? null, false);
    const builds = {
      now: { source: system.tested, inputs: inputsOf(run.files) },
      baseline: { source: system.source, inputs: trial?.inputs ?? this.#firstInputs },
    };
    const byFiles = await standingByFiles(builds, system.sharedLaunch(run.plan));
    return { ...twin, byFiles, isWhollySame: twin.isWhollySame && byFiles?.is !== 'undecided' };
  }

  async #run(plan: RunPlan): Promise<Observed | null> {
    const ended = await observed(await this.#trial(plan), plan);
    this.#parts.lab.settle(ended?.directory ?? null, false);
    return ended;
  }

  /** `inputs`: what its nodes have read. */
  async #trial(plan: RunPlan, options: SimulationOptions = {}): Promise<(Trial & Pick<Build, 'inputs'>) | null> {
    let read: readonly string[] = [];
    const watched: SimulationOptions = { ...options, onPaths: ({ readByNodes = [] }) => void (read = readByNodes) };
    const trial = await this.#parts.lab.run(plan, async (one) => simulatedWith(await this.#open(one), watched));
    for (const { kind } of trial?.attempt.violations ?? []) this.#kindsOld.add(kind);
    return trial && { ...trial, inputs: trial.judged && inputsOf(trial.judged.files, read) };
  }
}
