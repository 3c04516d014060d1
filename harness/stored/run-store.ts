import { mkdirSync, readFileSync, renameSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, dirname, extname, join, relative, resolve } from 'node:path';
import { makeFolder, OperatingError, type Secrets, storeRefused, withStandIns } from '#foundation';
import { type RunPlan, storedPlan } from '#harness/plan';
import { makeStore } from './make-store.ts';
import { maskInStore, storeJson } from './store-door.ts';

/** The files of a run, apart from its results, which have their own reader. Paths are absolute. */
export type RunFiles = Readonly<{
  directory: string;
  plan: string;
  history: string;
  /** Only in a run that has lost a node. */
  loss: string;
  /** Only if the machine had trouble during the run, or a node has ended during its first start. */
  runner: string;
  observations: string;
  summary: string;
  /** Only in the result of `shrink`: which faults are needed. */
  shrink: string;
  /** Only in a failing simulated run that was explained: what the experiments have shown, and in one such run its twins side by side. */
  explanation: string;
  twins: string;
  /** Only while its explanation is unfinished: the runs of the experiments so far. */
  experiments: string;
  /** What each node and link has used, second by second. */
  costs: string;
  /** Only in a failing run that did not repeat: the simulated run in which its failure came back. */
  exact: string;
  /** Only in a run of an earlier release. Its test file takes over these tries. */
  realTries: string;
  /** Only in the run of a new finding of a hunt with a baseline: the first difference between the builds. */
  builds: string;
  /** Only in a failing run on real nodes whose search in the simulator is unfinished: how far that has got. */
  search: string;
  /** Beside an explanation: the plan of the steps that are enough, without its system. */
  shortPlan: string;
  /** In a twin, a short run or a shrunk run: the plan of the run that was found, without its system. */
  foundPlan: string;
  /** Only in a simulated run of a definition: its hash and inputs, and its system calls and packets. */
  simulation: string;
  trace: string;
  /** Only in such a run, if it was asked to list them: the places that it has reached. */
  places: string;
  /** Only in such a run, if it has held threads: where and when. */
  holds: string;
  /** Only in such a run of a hunt: the code that it reached and the hunt had not. */
  coverage: string;
  /** Only in such a run, if it has images: their ids, by container. */
  images: string;
  /** Only in such a run, if they are small: copies of its definition and scripts. */
  project: string;
  /** Only after `replay --messages` or `shrink`: what the simulator saw, as a list for people, and for Wireshark. */
  messages: Readonly<{ capture: string; text: string; packets: string }>;
  /** Only in a run that a hunt, a nightly run or a certificate names: the links to their pages. */
  parents: string;
  /** The run as a page, and as a picture. */
  report: Readonly<{ html: string; svg: string }>;
  /** The explanation of an invalid history: a page, a picture and a minimal history. */
  violation: Readonly<{ html: string; svg: string; minimal: string }>;
  /** Only in a run that has failed in a scene: its diagram, and in the short run of a reduced one its test file. */
  scene: Readonly<{ svg: string; test: string }>;
  /** Only in a failing run of a definition: its test file. Further violations have `test-2.yaml` and so on. */
  test: string;
  nodes: string;
}>;

/** The location of a run in the store. `id` is unique, even across stores. */
export type StoredRun = Readonly<{ id: string; files: RunFiles }>;

/** The paths of the files of the run in `directory`; the files need not exist. */
export function runFiles(directory: string): RunFiles {
  const inside = (name: string): string => join(resolve(directory), name);
  return {
    directory: resolve(directory),
    plan: inside('plan.json'),
    history: inside('history.jsonl'),
    loss: inside('loss.json'),
    runner: inside('runner.json'),
    observations: inside('observations.json'),
    costs: inside('costs.json'),
    summary: inside('summary.txt'),
    shrink: inside('shrink.json'),
    explanation: inside('explanation.json'),
    exact: inside('exact.json'),
    realTries: inside('real-tries.json'),
    twins: inside('twins.json'),
    experiments: inside('experiments.json'),
    search: inside('search.json'),
    builds: inside('builds.json'),
    shortPlan: inside('short-plan.json'),
    foundPlan: inside('found-plan.json'),
    simulation: inside('simulation.json'),
    trace: inside('trace.gz'),
    holds: inside('holds.json'),
    places: inside('places.json'),
    coverage: inside('coverage.json'),
    images: inside('images.json'),
    project: inside('project'),
    messages: { capture: inside('capture.gz'), text: inside('messages.txt'), packets: inside('packets.pcapng') },
    parents: inside('parents.json'),
    report: { html: inside('report.html'), svg: inside('report.svg') },
    violation: {
      html: inside('violation.html'),
      svg: inside('violation.svg'),
      minimal: inside('violation.jsonl'),
    },
    scene: { svg: inside('scene.svg'), test: inside('scene.yaml') },
    test: inside('test.yaml'),
    nodes: inside('nodes'),
  };
}

export type OpenRunRequest = Readonly<{
  storeDirectory: string;
  plan: RunPlan;
  /** The value of `--system`. If it names a file, the run keeps a copy. */
  source?: string | undefined;
  /** The copy lacks them (default: none). */
  secrets?: Secrets | undefined;
  /** Human-readable start of the directory name, for example `20261122T014915`. */
  startedAt: string;
}>;

/**
 * Creates the directory `<store>/<preset>/<time>-<seed>/` with the plan in it, and points `<store>/latest` to it. Two runs
 * that begin in the same second get separate directories.
 * @throws OperatingError STORE_NOT_WRITABLE
 */
export function openRun({ startedAt, ...request }: OpenRunRequest): StoredRun {
  const { storeDirectory, plan } = request;
  const point = (directory: string): void => pointLatest(storeDirectory, directory);
  return createRun(request, plan.scenario, `${startedAt}-${plan.seed}`, point);
}

/** Creates the directory `<store>/<folder>/<name>/` with the plan in it. @throws OperatingError STORE_NOT_WRITABLE */
export function createRun(
  { storeDirectory, plan, source, secrets = {} }: Omit<OpenRunRequest, 'startedAt'>,
  folder: string,
  name: string,
  onCreated?: (directory: string) => void,
): StoredRun {
  try {
    const directory = newDirectory(join(resolve(storeDirectory), folder), name);
    const files = runFiles(directory);
    maskInStore(storeDirectory, secrets, JSON.stringify(storedPlan(plan)));
    storeJson(files.plan, storedPlan(plan), { isExact: true });
    writeFileSync(files.history, ''); // so that a run that is killed before its first operation can be checked
    mkdirSync(files.nodes);
    // A bundled system has no file to keep: the run's commit identifies its definition.
    if (source !== undefined && statSync(source, { throwIfNoEntry: false })?.isFile() === true)
      copyDefinition(source, join(directory, `definition${extname(source)}`), secrets);
    onCreated?.(directory);
    return { id: `${basename(directory)}-${process.pid}`, files };
  } catch (error) {
    throw (
      storeRefused(storeDirectory, error) ??
      new OperatingError('STORE_NOT_WRITABLE', `cannot create a run in ${storeDirectory}; choose another --store.`, {
        cause: error,
      })
    );
  }
}

/** The copy has stand-ins for the secrets. */
export function copyDefinition(source: string, copy: string, secrets: Secrets): void {
  const bytes = readFileSync(source);
  const { text, variables } = withStandIns(bytes.toString(), secrets);
  writeFileSync(copy, Object.keys(variables).length === 0 ? bytes : text, { mode: statSync(source).mode });
}

/** Creates a new directory in `parent`, a folder of a store. Both are created if missing. It is called `name`, or `name-2`, `name-3`, … */
export function newDirectory(parent: string, name: string): string {
  makeStore(dirname(parent));
  makeFolder(parent);
  for (let copy = 1; ; copy++) {
    const directory = join(parent, copy === 1 ? name : `${name}-${copy}`);
    try {
      mkdirSync(directory);
      return directory;
    } catch (error) {
      if (!isErrorWithCode(error, 'EEXIST')) throw error;
    }
  }
}

/** Renames a new link over the old one, so that a link always exists, even if parallel runs do the same. */
export function pointLatest(store: string, directory: string): void {
  const storeDirectory = resolve(store);
  const link = join(storeDirectory, `.latest-${process.pid}`);
  rmSync(link, { force: true });
  symlinkSync(relative(storeDirectory, directory), link);
  renameSync(link, join(storeDirectory, 'latest'));
}

function isErrorWithCode(error: unknown, code: string): boolean {
  return error instanceof Error && 'code' in error && error.code === code;
}
