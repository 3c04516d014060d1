import { existsSync, readdirSync, statSync } from 'node:fs';
import { homedir } from 'node:os';
import { join, resolve } from 'node:path';
import { UsageError, visibleText } from '#foundation';
import type { AskedPaths } from '#interfaces';
import { ffiFolder } from '#simulator/tracer/availability';
import { imageIds, imageIdsVariable } from '../environments/images/exported-image.ts';
import { archiveOf } from '../environments/images/image-cache.ts';
import { triesFolder } from '../environments/left-overs/index.ts';
import { type FixedOptions, likelyCombinations } from '../hunt/draws/combinations.ts';
import { removeRun } from '../lab/remove-run.ts';
import type { PlannedTest, TestedSystem } from '../plan/tested-system.ts';
import { simulatedWith } from '../plan/tested-system.ts';
import type { RunEvent } from '../run/run-event.ts';
import { readSimulationRecord, type SimulationRecord } from '../run/simulation-record.ts';
import type { TestRunner } from '../runner/test-runner.ts';
import type { Question } from '../subcommand/ask-owner.ts';
import { inTurns } from './in-turns.ts';
import { HuntPlans, ownRun, type Planner } from './own-plans.ts';
import { ownPrograms } from './own-programs.ts';
import { withLinks } from './sent-files.ts';
import { WorkerFiles } from './worker-files.ts';

/** `test`: a short simulation of the system. `planners`: of the commands that simulate it. */
export type Trial = Readonly<{ system: TestedSystem; test: PlannedTest; planners: readonly Planner[] }>;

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
    for (const { system, test } of trials) {
      this.#context.runner.say(`simulating ${system.name} once on this machine, to see which files it reads ...`);
      const { paths, record, error } = await this.#run(test);
      if (record === null) throw error;
      const { searchPaths = {}, variables, folders } = record;
      const named = Object.keys(variables).find((name) => !(name in searchPaths));
      if (named !== undefined)
        throw new UsageError(
          `${test.profile.source} reads the variable ${named}, which workers do not get. Make it a setting, or list it under "secrets".`,
        );
      for (const name of [...Object.keys(searchPaths), 'XDG_CACHE_HOME']) inherit(name);
      Object.assign(this.variables, test.system.secrets);
      read.push(...paths.read);
      // It marks the project.
      seen.push(...paths.seen, ...(folders?.project ? [join(folders.project, '.git')] : []));
    }
    Object.assign(this.variables, {
      HOME: homedir(),
      [imageIdsVariable]: JSON.stringify(Object.fromEntries(imageIds)),
    });
    read.push(...[...imageIds.values()].map(archiveOf), ...archivesNamed());
    await this.files.add({ read, seen });
  }

  /**
   * Whether the run of a worker has missed a file. If the archives lack it too, the same run on this machine adds it. `refused`: no command
   * has that run. @throws OperatingError
   */
  async isOutdated({ paths, copies, plan }: Extract<Question, { about: 'outdated' }>): Promise<boolean | 'refused'> {
    const { files } = this;
    const { runner } = this.#context;
    const lacksAny = (count?: number): boolean => Object.values(files.missing(paths, count)).flat().length > 0;
    const isOver = (): boolean => runner.stop.aborted || this.#ended.signal.aborted;
    const learn = async (test: PlannedTest): Promise<void> => {
      if (!lacksAny() || isOver()) return;
      const [first = ''] = Object.values(files.missing(paths)).flat();
      runner.say(
        `seed ${test.plan.seed} needs more files, such as ${visibleText(first)}; simulating it on this machine ...`,
      );
      await files.add((await this.#run(test)).paths);
      // The worker asked for these only because it had missed others.
      if (!isOver()) files.ignore(files.missing(paths));
    };
    if (lacksAny()) {
      const test = await ownRun(this.#context.planners, plan);
      if (test === null) return 'refused';
      await this.#alone(() => learn(test));
    }
    return lacksAny(copies);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#ended.abort(new Error('the workers have ended'));
    await this.#alone(() => this.files[Symbol.asyncDispose]());
  }

  /** Without a record, `error` says why. */
  async #run(
    test: PlannedTest,
  ): Promise<Readonly<{ paths: AskedPaths; record: SimulationRecord | null; error: unknown }>> {
    const { runner, store } = this.#context;
    let [directory, paths]: [string | null, AskedPaths] = [null, { read: [], seen: [] }];
    const onPaths = (asked: AskedPaths): void => void (paths = asked);
    const observe = (event: RunEvent): void => void (event.kind === 'opened' && (directory = event.directory));
    const options = { store: join(store, triesFolder), observe, abandon: this.#ended.signal };
    try {
      const { files } = await runner.run(simulatedWith(test, { onPaths }), options);
      return { paths, record: readSimulationRecord(files), error: new Error('the run has no record') };
    } catch (error) {
      return { paths, record: null, error };
    } finally {
      removeRun(directory, runner.say);
    }
  }
}

/**
 * One trial for each image and version that a hunt with these options may draw. `planner`: of a command that is no hunt.
 * @throws UsageError if workers cannot simulate the system
 */
export function huntTrials(system: TestedSystem, fixed: FixedOptions, planner?: Planner): readonly Trial[] {
  const planners = [planner ?? new HuntPlans(system, fixed).planner];
  const { when: _when, episodes: _episodes, ...ofAll } = fixed;
  const combinations = likelyCombinations(system, { ...ofAll, nemesis: 'none', nemesisInterval: '1' });
  const first = { ...combinations.draw(0, { isQuiet: true }), faults: [] };
  const others = combinations.settings
    .flatMap((values, index) => values.map((value) => ({ ...first, set: first.set.with(index, value) })))
    .filter((one) => combinations.refusal(one) === null);
  const trials = new Map<string, Trial>();
  for (const one of [first, ...others]) {
    const test = system.open(combinations.plan(one));
    const { process: program, container, upgrade } = test.system;
    if (program === undefined && 'compose' in (container?.image ?? {}))
      throw new UsageError(
        `${system.name} has a Compose file, and workers have no Compose to read it. Leave out --on.`,
      );
    const sources = JSON.stringify([program?.version, container?.image, upgrade?.version, upgrade?.images]);
    if (!trials.has(sources)) trials.set(sources, { system, test, planners });
  }
  return [...trials.values()];
}

/** An image that is given as an archive is not in the cache. */
function archivesNamed(): readonly string[] {
  return [...imageIds]
    .filter(([, id]) => !existsSync(archiveOf(id)))
    .map(([source]) => resolve((JSON.parse(source) as Readonly<{ name?: string }>).name ?? '/dev/null'));
}

/** A folder stands for all files in it, and a link for none. */
function withContents(path: string): readonly string[] {
  if (!existsSync(path) || withLinks(path).length > 1) return [];
  if (!statSync(path).isDirectory()) return [path];
  const entries = readdirSync(path, { recursive: true, withFileTypes: true });
  return entries.filter((entry) => entry.isFile()).map(({ parentPath, name }) => join(parentPath, name));
}
