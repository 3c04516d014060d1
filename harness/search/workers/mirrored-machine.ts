import { existsSync, readdirSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import { errorLine, inTurns, UsageError, visibleText, withLinks } from '#foundation';
import { imagesForWorker, secretVariables } from '#harness/cluster';
import { Change, Coverage, reachedIn } from '#harness/coverage';
import { type PlannedTest, type RunPlan, simulatedWith, type TestedSystem } from '#harness/plan';
import { removeRun } from '#harness/report';
import type { TestRunner } from '#harness/run';
import {
  type RunEvent,
  type RunFiles,
  readSimulationRecord,
  type SimulationRecord,
  triesFolder,
} from '#harness/stored';
import type { AskedPaths } from '#interfaces';
import { ffiFolder } from '#simulator/tracer/availability';
import { type FixedOptions, likelyCombinations } from '../hunt/draws/combinations.ts';
import type { Question } from '../lab/ask-owner.ts';
import type { OpenTest } from '../lab/laboratory.ts';
import type { BaselineSystem } from '../triage/baseline.ts';
import { HuntPlans, ownRuns, type Planner } from './own-plans.ts';
import { ownPrograms } from './own-programs.ts';
import { WorkerFiles } from './worker-files.ts';

/** `test`: a short simulation of the system. `planners`: of the commands that simulate it. */
export type Trial = Readonly<{ test: PlannedTest; baseline: BaselineSystem | undefined; planners: readonly Planner[] }>;

/** Without a record, `error` says why. */
type Simulated = Readonly<{ test: PlannedTest; paths: AskedPaths; record: SimulationRecord | null; error: unknown }>;

type MirrorContext = Readonly<{ runner: TestRunner; store: string; planners: readonly Planner[] }>;

/**
 * The part of this machine that is the root of each worker, so that a simulation is the same run there and here. Only a run that this
 * machine has planned and made adds a file to it; a worker cannot ask for one.
 */
export class MirroredMachine implements AsyncDisposable {
  readonly files: WorkerFiles;
  /** Where programs are, and the ids of the images. */
  readonly variables: Record<string, string> = {};
  readonly #context: MirrorContext;
  readonly #alone = inTurns(1);
  readonly #ended = new AbortController();
  /** The plans that were simulated in place of edited ones. */
  readonly #standIns = new Set<string>();

  constructor(files: WorkerFiles, context: MirrorContext) {
    this.files = files;
    this.#context = context;
  }

  /** Runs the trials, and packs what they have read, with the files and folders `sent`. @throws UsageError, OperatingError */
  async prepare(trials: readonly Trial[], sent: readonly string[]): Promise<void> {
    const own = await ownPrograms(withContents(ffiFolder() ?? '/dev/null').filter((path) => path.endsWith('.node')));
    for (const line of own.warnings) this.#context.runner.say(line);
    const read = [...sent.flatMap(withContents), ...own.files];
    const seen = [...sent, homedir(), process.cwd()];
    const inherit = (name: string): void => {
      const value = process.env[name];
      if (value === undefined) return;
      this.variables[name] = value;
      seen.push(...value.split(':').map((part) => resolve(part)));
    };
    const add = ({ test, paths, record, error }: Simulated): void => {
      if (record === null) throw error;
      const { variables, folders } = record;
      const searchPaths = record.searchPaths ?? {};
      const named = Object.keys(variables).find((name) => !(name in searchPaths));
      if (named !== undefined)
        throw new UsageError(
          `${test.profile.source} reads the variable ${named}, which workers do not get. Make it a setting, or list it under "secrets".`,
        );
      for (const name of [...Object.keys(searchPaths), 'XDG_CACHE_HOME']) inherit(name);
      Object.assign(this.variables, secretVariables(test.system));
      read.push(...paths.read);
      // It marks the project.
      seen.push(...paths.seen, ...(folders.project ? [join(folders.project, '.git')] : []));
    };
    for (const { test, baseline } of trials) {
      const what = `${test.profile.source}${baseline === undefined ? '' : ' and its baseline'}`;
      this.#context.runner.say(`simulating ${what} once on this machine, to see which files the workers need ...`);
      using change = new Change(baseline);
      if (baseline !== undefined) add(await this.#runBaseline(baseline, test.plan, change));
      add(await this.#run(baseline === undefined ? test : comparedBy(change, test)));
      read.push(...change.sources);
    }
    const images = imagesForWorker();
    Object.assign(this.variables, { HOME: homedir() }, images.variables);
    read.push(...images.archives);
    await this.files.add({ read, seen });
  }

  /**
   * Whether the run of a worker has missed a file. If the archives lack it too, the same run on this machine adds it. `refused`: no command
   * has that run, and the closest one does not read the file. @throws OperatingError
   */
  async isOutdated({ paths, copies, plan }: Extract<Question, { about: 'outdated' }>): Promise<boolean | 'refused'> {
    const { files } = this;
    const { runner } = this.#context;
    const lacksAny = (count?: number): boolean => Object.values(files.missing(paths, count)).flat().length > 0;
    const isOver = (): boolean => runner.stop.aborted || this.#ended.signal.aborted;
    const learn = async (test: PlannedTest, isSame: boolean): Promise<void> => {
      const key = JSON.stringify(test.plan);
      if (!lacksAny() || isOver() || (!isSame && this.#standIns.has(key))) return;
      if (!isSame) this.#standIns.add(key);
      const [first = ''] = Object.values(files.missing(paths)).flat();
      runner.say(
        `seed ${test.plan.seed} needs more files, such as ${visibleText(first)}; simulating it on this machine ...`,
      );
      await files.add((await this.#run(test)).paths);
      // The worker asked for these only because it had missed others.
      if (isSame && !isOver()) files.ignore(files.missing(paths));
    };
    if (lacksAny()) {
      const { tests, isSame } = await ownRuns(this.#context.planners, plan);
      for (const test of tests) await this.#alone(() => learn(test, isSame));
      // With the files that have come since, its run may ask for others.
      if (!isSame && lacksAny() && files.archives.length <= copies) return 'refused';
    }
    return lacksAny(copies);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#ended.abort(new Error('the workers have ended'));
    await this.#alone(() => this.files[Symbol.asyncDispose]());
  }

  /** As in a hunt, it keeps its own checks if it cannot run with the tested ones. @throws UsageError */
  async #runBaseline(baseline: BaselineSystem, plan: RunPlan, change: Change): Promise<Simulated> {
    let error: unknown;
    for (const open of [baseline.open, baseline.openAlone]) {
      try {
        const test = simulatedWith(withoutCompose(await open(plan), baseline.source), {
          coverage: change.baselineOption,
        });
        const simulated = await this.#run(test, (files) => change.addBaseline(reachedIn(files)));
        if (simulated.record !== null) return simulated;
        ({ error } = simulated);
      } catch (refusal) {
        error = refusal;
      }
    }
    throw new UsageError(`the baseline ${baseline.source} cannot run: ${errorLine(error)}`);
  }

  /** `look` gets the files of the run, before they are removed. */
  async #run(test: PlannedTest, look?: (files: RunFiles) => void): Promise<Simulated> {
    const { runner, store } = this.#context;
    let [directory, paths]: [string | null, AskedPaths] = [null, { read: [], seen: [] }];
    const onPaths = (asked: AskedPaths): void => void (paths = asked);
    const observe = (event: RunEvent): void => void (event.kind === 'opened' && (directory = event.directory));
    const options = { store: join(store, triesFolder), observe, abandon: this.#ended.signal };
    try {
      const { files } = await runner.run(simulatedWith(test, { onPaths }), options);
      look?.(files);
      return { test, paths, record: readSimulationRecord(files), error: new Error('the run has no record') };
    } catch (error) {
      return { test, paths, record: null, error };
    } finally {
      removeRun(directory, runner.say);
    }
  }
}

/**
 * One trial for each image and version that a hunt with these options may draw. `planner`: of a command that is no hunt.
 * @throws UsageError if workers cannot simulate the system
 */
export function huntTrials(
  system: TestedSystem,
  fixed: FixedOptions,
  { planner, baseline }: Readonly<{ planner?: Planner | undefined; baseline?: BaselineSystem | undefined }> = {},
): readonly Trial[] {
  const ofHunt = (open?: OpenTest): Planner => new HuntPlans(system, fixed).planner(open);
  const planners = [
    planner ?? ofHunt(),
    ...(baseline === undefined ? [] : [baseline.open, baseline.openAlone].map(ofHunt)),
  ];
  const { when: _when, episodes: _episodes, ...ofAll } = fixed;
  const combinations = likelyCombinations(system, { ...ofAll, nemesis: 'none', nemesisInterval: '1' });
  const first = { ...combinations.draw(0, { isQuiet: true }), faults: [] };
  const others = combinations.settings
    .flatMap((values, index) => values.map((value) => ({ ...first, set: first.set.with(index, value) })))
    .filter((one) => combinations.refusal(one) === null);
  const trials = new Map<string, Trial>();
  for (const one of [first, ...others]) {
    const test = withoutCompose(system.open(combinations.plan(one)), system.name);
    const { process: program, container, upgrade } = test.system;
    const sources = JSON.stringify([program?.version, container?.image, upgrade?.version, upgrade?.images]);
    if (!trials.has(sources)) trials.set(sources, { test, baseline, planners });
  }
  return [...trials.values()];
}

/** @throws UsageError */
function withoutCompose(test: PlannedTest, name: string): PlannedTest {
  const { process: program, container } = test.system;
  if (program === undefined && 'compose' in (container?.image ?? {}))
    throw new UsageError(`${name} has a Compose file, and workers have no Compose to read it. Leave out --on.`);
  return test;
}

/** The test, whose programs `change` compares with those of the baseline. It sets no breakpoint. */
function comparedBy(change: Change, test: PlannedTest): PlannedTest {
  const coverage = Object.assign(new Coverage(), { change });
  return simulatedWith(test, {
    coverage: async (...asked) => ({ id: (await coverage.option(...asked)).id, addresses: new Int32Array() }),
  });
}

/** A folder stands for all files in it, and a link for none. */
function withContents(path: string): readonly string[] {
  if (!existsSync(path) || withLinks(path).length > 1) return [];
  if (!statSync(path).isDirectory()) return [path];
  const entries = readdirSync(path, { recursive: true, withFileTypes: true });
  return entries.filter((entry) => entry.isFile()).map(({ parentPath, name }) => join(parentPath, name));
}
