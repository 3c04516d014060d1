/**
 * Tries the findings of a hunt on an earlier build. A changed program makes another run of each seed, so one passing run of the baseline
 * proves nothing, and one failing run proves little. The steps of a finding run on both programs with the same seeds, until the counts decide.
 */

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { counted, errorLine, orElse, UsageError } from '#foundation';
import { tellingSorts } from '#nemesis';
import { type Change, reachedIn } from '../coverage/index.ts';
import { type Standing } from '../failure/sent-finding.ts';
import { isSameViolation, saysLittle, type Violation } from '../failure/violation.ts';
import { faultSubject } from '../judge/proofs.ts';
import { withMuted, withoutRaces } from '../lab/edit-plan.ts';
import { Laboratory, type OpenTest, type Trial } from '../lab/laboratory.ts';
import { laterSeed } from '../lab/later-seed.ts';
import { storedViolations } from '../lab/repeatable-run.ts';
import { type RetestAttempt, servedAttempt } from '../lab/served-attempt.ts';
import { withPortableHolds } from '../plan/held-functions.ts';
import { type RunPlan } from '../plan/run-plan.ts';
import { type SimulationOptions, simulatedWith } from '../plan/tested-system.ts';
import { type RunResults } from '../report/write-report.ts';
import { programsOf } from '../run/kept-programs.ts';
import { readJson, runFiles } from '../run/run-store.ts';
import { readSimulationRecord } from '../run/simulation-record.ts';
import { readPlan } from '../run/stored-run.ts';
import { comparedRates, countsOf, type Pair, ratesText } from './failure-rates.ts';
import { isSameStep, type Onset, onsetIn } from './onset.ts';
import { type Build, type Inputs, inputsOf, isEqualCopy, runsTestedFiles, type SharedLaunch } from './same-build.ts';
import { type Suspect } from './suspect.ts';

/** An earlier build. Its functions take a plan of the tested program. */
export type BaselineSystem = Readonly<{
  /** Its definition and the tested one, as the user has named them. */
  source: string;
  tested: string;
  /** `source` with its settings. */
  title: string;
  /** Gives its nodes the workloads and checks of the tested definition. */
  open: OpenTest;
  /** Gives them those of their own definition. */
  openAlone: OpenTest;
  /** Null: the two definitions start their nodes in different ways. */
  sharedLaunch(plan: RunPlan): SharedLaunch | null;
}>;

/** `leftMs`: the time until the limit of the hunt. */
export type BaselineParts = Readonly<
  { system: BaselineSystem; lab: Laboratory; leftMs: () => number } & Record<'say' | 'log', (line: string) => void>
>;

/** What the baseline has shown for one failing run. */
type Twin = Readonly<{
  /** The standing that the files of the two builds give to each violation; null: they give none. */
  byFiles: Standing | null;
  /** The kinds of violation that it has at the same step of the same plan and seed. */
  shared: ReadonlySet<string>;
  /** The kinds that it has had with any steps of that run. */
  seen: Set<string>;
}>;

/** A comparison gives up after so many seeds, or if so many runs of the baseline in a row say nothing. */
const limits = { seeds: 32, inVain: 6 } as const;
/** A failure at the same step is tried with so many seeds, or for this share of the time that is left, unless one speaks against it. */
const secondLook = { seeds: 3, share: 1 / 4 } as const;

/** For a failure whose step does not matter. */
const anyOnset: Onset = { step: 0, operations: 0 };
const atSameStep: Standing = {
  is: 'baseline',
  evidence: 'the baseline fails at the same step of the same plan and seed',
};

export class Baseline {
  readonly #parts: BaselineParts;
  #open: OpenTest;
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
  /** The kinds that a comparison has found to be old. They too are excused only if the baseline fails at the same step. */
  readonly #compared = new Set<string>();

  constructor(parts: BaselineParts) {
    this.#parts = parts;
    this.#open = parts.system.open;
  }

  /** Makes one short run, which shows its programs to `change`. Returns a name that changes with any file of its programs; null: they are not known. @throws UsageError */
  async identify(calm: RunPlan, change: Change | null): Promise<string | null> {
    const { system, say } = this.#parts;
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

  async standingOf(suspect: Suspect): Promise<Standing> {
    const { violation, run } = suspect;
    const twin = this.#twins.get(run.files.directory) ?? (await this.#twinOf(suspect));
    this.#twins.set(run.files.directory, twin);
    if (twin.byFiles !== null) return twin.byFiles;
    if (await this.#failsMoreEasily(suspect))
      return {
        is: 'undecided',
        evidence: 'the baseline has it without any fault, and this build does not, so it may be another bug',
      };
    if (twin.shared.has(violation.kind) && this.#compared.has(violation.kind)) return atSameStep;
    const standing = await this.#compare(suspect, twin);
    if (standing.is === 'baseline') this.#compared.add(violation.kind);
    return standing;
  }

  /** Whether it has had such a violation with the steps of this run of the tested program. */
  hasShown({ kind }: Violation, directory: string): boolean {
    return this.#twins.get(directory)?.seen.has(kind) === true;
  }

  /** Takes what experiments have shown about one of its findings. */
  learn(needs: readonly string[]): void {
    for (const sort of tellingSorts(needs)) this.#sorts.add(sort);
  }

  /** A baseline that fails anyway, for example because it lacks what a new check asks for, also fails at every step of a new bug. */
  async #failsMoreEasily({ violation, run, attempt }: Suspect): Promise<boolean> {
    if (this.#calm?.kinds.includes(violation.kind) !== true) return false;
    for (const plan of [this.#calm.plan, withMuted(withoutRaces(run.plan), () => true)])
      if ((await attempt(plan))?.onset) return false;
    return true;
  }

  async #twinOf({ run: { files, plan } }: Suspect): Promise<Twin> {
    const { system, lab } = this.#parts;
    const violations = await storedViolations(files);
    for (const { kind } of violations) this.#kindsNow.add(kind);
    const { attempt, judged, inputs } = (await this.#trial(plan)) ?? {};
    const shared = new Set<string>();
    for (const violation of violations) {
      const same = attempt?.violations?.find((one) => isSameViolation(violation, one));
      if (same && judged && (await isSameStep(plan, { files, violation }, { files: judged.files, violation: same })))
        shared.add(violation.kind);
    }
    lab.settle(attempt?.directory ?? null, false);
    const builds = {
      now: { source: system.tested, inputs: inputsOf(files) },
      baseline: { source: system.source, inputs: inputs ?? this.#firstInputs },
    };
    const launch = system.sharedLaunch(plan);
    const twin = { shared, seen: new Set(attempt?.violations?.map(({ kind }) => kind)) };
    if (runsTestedFiles(builds, launch)) {
      const evidence = `${system.source} runs the very files of the tested build, so it excuses nothing; let it start those of the earlier build`;
      return { ...twin, byFiles: { is: 'undecided', evidence } };
    }
    const isCopy = launch !== null && (await isEqualCopy(builds));
    return {
      ...twin,
      byFiles: isCopy ? { is: 'baseline', evidence: 'the baseline is an equal copy of this build' } : null,
    };
  }

  /**
   * One failure at the same step may be chance, and the explanation may show that the tested program needs less. Later runs would avoid
   * that easier trigger, so the baseline has to fail with it too.
   */
  async #compare(suspect: Suspect, twin: Twin): Promise<Standing> {
    const { leftMs, log } = this.#parts;
    const { violation, run } = suspect;
    const isShared = twin.shared.has(violation.kind);
    // The counts decide the status of the hunt, so the explanation must leave time for them.
    const deadline = AbortSignal.timeout(Math.ceil(Math.min(Math.max(0, leftMs() / 2), 2 ** 31 - 1)));
    const question = isShared
      ? { suspected: violation.after ?? [], endsAtSuspect: true }
      : { suspected: saysLittle(violation) ? [...this.#sorts] : [] };
    const { explained } = (await suspect.explain({ ...question, deadline })) ?? {};
    const files = runFiles(explained?.directories.result ?? run.files.directory);
    let plan: RunPlan = { ...withPortableHolds(readPlan(files)), isEdited: true };
    // A race was measured at one instruction, which the baseline lacks. That rate would make an old race look new.
    const { seeds = [], failedSeeds = [] } = (plan.races === undefined ? explained?.enough : null) ?? {};
    const firstSeeds =
      isShared && files.directory !== run.files.directory ? [...new Set([plan.seed, ...seeds])] : seeds;
    const isReduced = Boolean(explained?.enough) || explained?.needsNoFault === true || plan.when === undefined;
    const { proved } = readJson(files.results) as RunResults;
    const faults = isReduced ? proved.filter((subject) => subject.startsWith(faultSubject(''))) : [];
    const pairs: Pair[] = [];
    const giveUp = (why: string): Standing => {
      const { nowFirst, baselineKeptUp } = countsOf(pairs);
      if (isShared && nowFirst <= baselineKeptUp + 1) return atSameStep;
      return { is: 'undecided', evidence: `${ratesText(pairs)}; ${why}` };
    };
    const lookUntilMs = leftMs() * (1 - secondLook.share);
    let inVain = 0;
    for (let turn = 0; turn < limits.seeds; turn++) {
      const hasLooked = turn >= secondLook.seeds || leftMs() < lookUntilMs;
      if (isShared && hasLooked && countsOf(pairs).nowFirst === 0) return atSameStep;
      const seeded = { ...plan, seed: firstSeeds[turn] ?? laterSeed(plan, turn) };
      const old = await this.#run(seeded, violation);
      if (old === null) return giveUp('the time ended');
      for (const { kind } of old.violations ?? []) twin.seen.add(kind);
      if (old.lacksHolds === true && plan.races !== 'all' && pairs.length === 0) {
        // The baseline may have the same race in a function with another name.
        plan = { ...plan, races: 'all' };
        continue;
      }
      const doubt = old.onset === null ? this.#doubt(old, violation, faults) : null;
      inVain = doubt === null ? 0 : inVain + 1;
      if (inVain >= limits.inVain) return giveUp(`${counted(inVain, 'run')} of the baseline did not count: ${doubt}`);
      if (doubt !== null) continue;
      // The explanation has run its own seeds, and the step of a failure matters only if both programs fail.
      const isKnown = seeds.includes(seeded.seed) && (old.onset === null || !failedSeeds.includes(seeded.seed));
      const now = isKnown
        ? { onset: failedSeeds.includes(seeded.seed) ? anyOnset : null }
        : await suspect.attempt(seeded);
      if (now === null) return giveUp('the time ended');
      pairs.push({ now: now.onset ?? null, baseline: old.onset });
      const evidence = ratesText(pairs);
      log(`  it ${evidence}`);
      const answer = comparedRates(pairs);
      if (answer === 'more-often') return { is: 'new', evidence };
      if (answer === null) continue;
      if (isShared || isReduced || !saysLittle(violation)) return { is: 'baseline', evidence };
      return giveUp('its steps are not known, so the baseline may fail for another reason');
    }
    return giveUp('these counts may be chance');
  }

  /** Why a run of the baseline does not show that it lacks a violation; null: it does. `faults`: the subjects that it has to prove. */
  #doubt(attempt: RetestAttempt, wanted: Violation, faults: readonly string[]): string | null {
    const { verdict, violations = [], proved, sentence } = attempt;
    // A bug that only the baseline has may end its runs before they get that far. A user's check comes last, and hides only its own messages.
    const mayHide = ({ kind, isCustom = false }: Violation): boolean =>
      !this.#kindsNow.has(kind) && (!isCustom || wanted.isCustom === true);
    if (verdict === 'unknown' || violations.some(mayHide)) return sentence;
    return faults.every((subject) => proved.includes(subject)) ? null : 'a step took no effect there';
  }

  async #run(plan: RunPlan, wanted: Violation): Promise<(RetestAttempt & Readonly<{ onset: Onset | null }>) | null> {
    const attempt = await this.#trial(plan).then(servedAttempt);
    if (attempt === null) return null;
    const onset = await onsetIn(attempt, plan, wanted);
    this.#parts.lab.settle(attempt.directory, false);
    return { ...attempt, onset };
  }

  /** `inputs`: what its nodes have read. */
  async #trial(plan: RunPlan, options: SimulationOptions = {}): Promise<(Trial & Pick<Build, 'inputs'>) | null> {
    let read: readonly string[] = [];
    const watched: SimulationOptions = { ...options, onPaths: ({ readByNodes = [] }) => void (read = readByNodes) };
    const trial = await this.#parts.lab.run(plan, async (one) => simulatedWith(await this.#open(one), watched));
    return trial && { ...trial, inputs: trial.judged && inputsOf(trial.judged.files, read) };
  }
}
