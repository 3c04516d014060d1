import { hash } from 'node:crypto';
import { release } from 'node:os';
import { join } from 'node:path';
import { readJson, type Secrets, storedHash } from '#foundation';
import { type Need, outsidePath, places, type SimulationEnd, type UserFolders } from '#simulator';
import { upgradeSimulation } from '#upgrade';
import type { RunFiles } from './run-store.ts';
import { assertVersion1 } from './stored-run.ts';

/** The content of `simulation.json`: what a simulated run of a definition did, and everything besides its plan on which that depends. */
export type SimulationRecord = Omit<
  SimulationEnd,
  | 'kind'
  | 'reason'
  | 'files'
  | 'gaps'
  | 'needs'
  | 'machine'
  | 'inspected'
  | 'seen'
  | 'nodeFiles'
  | 'serverFiles'
  | 'servers'
  | 'holdLog'
  | 'costs'
> &
  Readonly<{
    version: 1;
    /** The `simulationModel` that made the run. */
    model: number;
    /** Whether the controller ran inside the supervisor. Absent: it was a traced process. */
    hasInnerController?: true;
    /** The time that a reading of the clock took. Absent: the usual one. */
    clockStepNs?: number;
    /** That of its programs, in Node's naming. */
    architecture: string;
    /** What programs asked for and did not get, if it may have changed the run. Absent: nothing. */
    gaps?: readonly string[];
    /** The settings that had no effect, and could explain a finding of this run. Absent: none. */
    ignoredSettings?: readonly IgnoredSetting[];
    /** The `storedHash` of each program, library and other file that the nodes and the client programs read. */
    files: Readonly<Record<string, string>>;
    /** The `words` of `RunningCode` for each node that has started a server. Absent: they were not seen. */
    serverWords?: readonly string[];
    /** The SHA-256 of each variable that the nodes got from the user. One that the definition names may be secret, so it has only three digits. */
    variables: Readonly<Record<string, string>>;
    /** Only names are stored, because even a few digits of a hash help to guess a secret. Absent: none. */
    secretNames?: readonly string[];
    /** The variables that tell where programs are, with the paths that programs see. Null: they are not known. */
    searchPaths: Readonly<Record<string, string>> | null;
    folders: UserFolders;
    /** The path of the definition in `folders.project`. Absent: it is in none. */
    definition?: string;
    /** Only in an exported run: the lines of its history and logs that had private text, by file, counted from 0. */
    cleanedLines?: Readonly<Record<string, readonly number[]>>;
    machine: Readonly<{ kernel: string; node: string } & SimulationEnd['machine']>;
  }>;

type Inputs = Readonly<{
  variables: Readonly<Record<string, string>>;
  /** Other variables that the definition names. */
  named: readonly (readonly [string, string])[];
  folders: UserFolders;
  definition: string | undefined;
  secrets: Secrets | undefined;
}>;

/** In an exported run, this and a program's name stand for its path in `files`, and for its folder in `searchPaths`. */
export const onPath = '$PATH/';

/** The version of the simulated network, disks, clocks and threads. Raise it in each release in which a seed gives another run. */
export const simulationModel = 15;

export async function simulationRecord(
  {
    kind: _kind,
    reason: _reason,
    inspected: _inspected,
    seen: _seen,
    nodeFiles: _nodeFiles,
    serverFiles: _serverFiles,
    servers: _servers,
    places: _places,
    needs: _needs,
    holdLog: _holdLog,
    costs: _costs,
    files: paths,
    gaps,
    ...figures
  }: SimulationEnd,
  { variables, named, folders, definition, secrets }: Inputs,
): Promise<SimulationRecord> {
  const files: Record<string, string> = {};
  // The run has a copy of the definition.
  for (const inside of paths.filter((path) => path !== join(places.project, definition ?? ''))) {
    const real = outsidePath(inside, folders);
    const path = inside.startsWith(`${places.packages}/`) ? inside : real;
    const digest = await storedHash(real, secrets).catch(() => null); // programs also try paths that do not exist
    if (digest !== null) files[path] = digest;
  }
  const notable = gaps.flatMap(({ sentence, isNotable }) => (isNotable ? [sentence] : []));
  return {
    version: 1,
    model: simulationModel,
    architecture: process.arch,
    ...figures,
    ...(figures.offDisk !== undefined && {
      offDisk: figures.offDisk.map((file) => ({ ...file, path: outsidePath(file.path, folders) })),
    }),
    ...(notable.length > 0 && { gaps: notable }),
    machine: { kernel: release(), node: process.version, ...figures.machine },
    variables: Object.fromEntries([
      ...Object.entries(variables).map(([name, value]) => [name, hash('sha256', value)]),
      ...named.map(([name, value]) => [name, hash('sha256', value).slice(0, 3)]),
    ]),
    ...(Object.keys(secrets ?? {}).length > 0 && { secretNames: Object.keys(secrets ?? {}) }),
    searchPaths: variables,
    folders,
    ...(definition !== undefined && { definition }),
    files,
  };
}

/** Null: the run has none. @throws OperatingError RUN_UNREADABLE */
export function readSimulationRecord({ simulation }: RunFiles): SimulationRecord | null {
  const value = readJson(simulation);
  if (value === undefined) return null;
  assertVersion1(value, simulation);
  return upgradeSimulation(value);
}

export type IgnoredSetting = Readonly<{
  node: string;
  key: string;
  /** `own-failure`: this service crashes or does not start again. `outage`: that, or the system serves nobody. `anything`: also wrong data. */
  explains: 'own-failure' | 'outage' | 'anything';
  /** The fault without which it cannot matter. All but `lost-packets` have to hit this service. Absent: it needs none. */
  after?: 'restart' | 'restart-with-power-on' | 'clean-stop' | 'move' | 'lost-packets';
  /** What the service must have done for it to matter. Absent: nothing. */
  need?: Need;
}>;
