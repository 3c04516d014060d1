/** Makes the runs of an earlier build, and remembers what they have shown. It decides nothing. */

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { errorLine, orElse, readJson, UsageError, withoutSecrets } from '#foundation';
import { type Change, reachedIn } from '#harness/coverage';
import { type PlannedTest, type RunPlan, type SimulationOptions, simulatedWith } from '#harness/plan';
import { programsOf, type RunFiles, readPlan, readSimulationRecord } from '#harness/stored';
import type { Place, RunningCode, SeenServers } from '#interfaces';
import { printPlace } from '#nemesis';
import { Laboratory, type OpenTest, type Trial } from '../lab/laboratory.ts';
import { readPlaces } from '../lab/reached-places.ts';
import {
  type BuildRun,
  type ReportedDifference,
  type ShowingContext,
  showDifference,
} from '../replay/show-difference.ts';
import { type Inquiry, sameFilesText } from './inquiry.ts';
import { type Observed, observed, type Symptom } from './observed.ts';
import {
  codeOf,
  type Inputs,
  inputsOf,
  isEqualCopy,
  runsOwnBuild,
  type SharedLaunch,
  seenServers,
} from './same-build.ts';
import { type AnyPlace, isLacking, type PlacesOfBuilds, withStandIns } from './stand-ins.ts';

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
  /** Null: the two definitions start their nodes in different ways. The default of `seen` is `other`. */
  sharedLaunch(plan: RunPlan, seen?: SeenServers): SharedLaunch | null;
  /** The `firstBuild` with which the nodes of a plan begin as this build, or else why they cannot, as a clause. */
  asFirstBuild(plan: RunPlan): NonNullable<RunPlan['firstBuild']> | Readonly<{ obstacle: string }>;
  /** Opens such a plan with the tested definition. */
  openSuccessor(plan: RunPlan): PlannedTest;
}>;

export type BaselineParts = Readonly<{ system: BaselineSystem; lab: Laboratory; say: (line: string) => void }>;

/** `inputs`: what its nodes have read. `images`: the ids of theirs. `code`: what their processes ran. */
export type BaselineTrial = Trial &
  Readonly<{ inputs: Inputs | null; images: unknown; code: readonly RunningCode[] | undefined; observed: Observed }>;

/** The places at which faults have `struck` in a run of the tested build, and all that it has `reached`. */
export type Aims = Readonly<{ struck: readonly AnyPlace[]; reached: readonly Place[] }>;

export class Baseline {
  /** Its first run, which has no faults. Null: the time has ended before it. */
  calm: (BaselineTrial & Readonly<{ plan: RunPlan }>) | null = null;
  readonly #parts: BaselineParts;
  #open: OpenTest;
  #change: Change | null = null;
  /** By kind and last fault. */
  readonly #symptoms = new Map<string, Symptom>();
  /** Those that it has reached, by their printed form. */
  readonly #places = new Map<string, Place>();
  #standInTurn = 0;
  #isTestedBuild = false;

  constructor(parts: BaselineParts) {
    this.#parts = parts;
    this.#open = parts.system.open;
  }

  /** What it has had in any run. */
  get symptoms(): readonly Symptom[] {
    return [...this.#symptoms.values()];
  }

  /** Whether a comparison has not found it to run a build of its own. */
  get isTestedBuild(): boolean {
    return this.#isTestedBuild;
  }

  /** The functions that only one of the builds has. */
  get unshared(): ReadonlySet<string> {
    return this.#change?.unshared ?? new Set();
  }

  /** Makes one short run, which shows its programs to `change`. Returns a name that changes with any file of its programs; null: they are not known. @throws UsageError */
  async identify(calm: RunPlan, change: Change | null): Promise<string | null> {
    const { system, say } = this.#parts;
    this.#change = change;
    const options = change === null ? {} : { coverage: change.baselineOption };
    let trial = await this.trial(calm, options);
    if (trial?.judged === null) {
      // A new check may ask for something that only the tested build offers.
      const why = errorLine(trial.error);
      this.#open = system.openAlone;
      this.#symptoms.clear();
      trial = await this.trial(calm, options);
      if (trial?.judged) say(`the baseline keeps its own checks, because it cannot run with the tested ones: ${why}`);
    }
    if (trial === null) return null;
    if (trial.judged === null)
      throw new UsageError(`the baseline ${system.source} cannot run: ${errorLine(trial.error)}`);
    const { files } = trial.judged;
    this.calm = { ...trial, plan: calm };
    change?.addBaseline(reachedIn(files));
    const record = readSimulationRecord(files);
    if (record === null) return null;
    const digests = [...programsOf(record)].map(([, digest]) => digest).toSorted();
    const definition = orElse(() => readFileSync(system.source, 'utf8'), system.source);
    const { system: planned }: RunPlan & Readonly<{ system?: Readonly<{ set: object }> }> = trial.judged.judgement.plan;
    const parts = [digests, definition, planned?.set, readJson(files.images)];
    const { secrets } = (await this.#open(calm)).system;
    return `${baselinePrefix}${createHash('sha256')
      .update(withoutSecrets(JSON.stringify(parts), secrets))
      .digest('hex')}`;
  }

  /** Runs a plan. Its files stay until `discard`, or the end of the hunt. Null: the time is over, or the run has become `unwanted`. */
  async trial(plan: RunPlan, options: SimulationOptions = {}, unwanted?: AbortSignal): Promise<BaselineTrial | null> {
    let read: Omit<Parameters<NonNullable<SimulationOptions['onPaths']>>[0], 'read' | 'seen'> = {};
    const watched: SimulationOptions = { ...options, onPaths: (paths) => void (read = paths) };
    const trial = await this.#parts.lab.run(plan, async (one) => simulatedWith(await this.#open(one), watched), {
      hasPages: false,
      ...(unwanted && { unwanted }),
    });
    const seen = await observed(trial, plan);
    if (trial === null || seen === null) return null;
    for (const symptom of seen.symptoms) this.#symptoms.set(`${symptom.fault} ${symptom.kind}`, symptom);
    const listed = trial.judged === null ? [] : readPlaces(trial.judged.files).map(({ place }) => place);
    for (const place of [...listed, ...seen.struck])
      if (place.kind === 'call' || place.kind === 'line') this.#places.set(printPlace(place), place);
    const { files = null } = trial.judged ?? {};
    return {
      ...trial,
      observed: seen,
      inputs: files && inputsOf(files, read.readByNodes ?? []),
      images: files && readJson(files.images),
      code: files === null ? undefined : codeOf(files, read.code),
    };
  }

  /** Whether it seems to lack a place at which a fault has struck the tested build. */
  lacksPlaces(aims: Aims): boolean {
    return this.#lacking(aims).length > 0;
  }

  /** Like `trial`, with stand-ins for the places that it lacks. A stand-in stays until a run with it passes. */
  async trialAt(plan: RunPlan, aims: Aims): Promise<BaselineTrial | null> {
    const lacking = this.#lacking(aims);
    if (lacking.length === 0) return this.trial(plan);
    const aimed = withStandIns(plan, lacking, this.#placesWith(aims), this.#standInTurn);
    const trial = await this.trial(aimed, { listsPlaces: 'calls' });
    if (trial?.attempt.verdict !== 'invalid') this.#standInTurn += 1;
    if (this.#lacking(aims).length === lacking.length) return trial;
    // It has such a place after all, and its earlier runs have only missed it.
    this.discard(trial);
    return this.trialAt(plan, aims);
  }

  discard(trial: Trial | null): void {
    this.#parts.lab.settle(trial?.attempt.directory ?? null, false);
  }

  /** Compares the files of a tested run with those of its `twin`. The calm run stands in for one that the time limit has cut off. */
  async filesBeside(run: Pick<BuildRun, 'files' | 'plan'>, twin: BaselineTrial | null): Promise<Inquiry['files']> {
    const { system, say } = this.#parts;
    const { inputs = null, images, code = this.calm?.code } = (twin?.judged ? twin : this.calm) ?? {};
    const builds = {
      now: {
        source: system.tested,
        inputs: inputsOf(run.files),
        images: readJson(run.files.images),
        code: codeOf(run.files),
      },
      baseline: { source: system.source, inputs, images, code },
    };
    const launch = system.sharedLaunch(run.plan, seenServers(builds));
    if (runsOwnBuild(builds, launch)) return launch !== null && (await isEqualCopy(builds)) ? 'equal' : 'own';
    if (!this.#isTestedBuild) say(sameFilesText);
    this.#isTestedBuild = true;
    return 'tested';
  }

  /** Shows where a tested run first differs from its twin, which has the `files`. Null: that is not known. */
  async show(
    tested: BuildRun,
    files: RunFiles,
    context: Omit<ShowingContext, 'change'>,
  ): Promise<ReportedDifference | null> {
    const baseline = { files, plan: readPlan(files), open: async () => this.#open(tested.plan) };
    return showDifference({ tested, baseline }, { ...context, change: this.#change });
  }

  #lacking(aims: Aims): readonly AnyPlace[] {
    return aims.struck.filter((place) => isLacking(place, this.#placesWith(aims)));
  }

  #placesWith({ reached }: Aims): PlacesOfBuilds {
    const changed = this.#change?.hosts ?? new Set<string>();
    return { now: reached, baseline: [...this.#places.values()], unshared: this.unshared, changed };
  }
}

/** The name of every baseline begins with it. */
export const baselinePrefix = 'baseline:';
