/** Tells from files, and not from behaviour, whether a baseline is the tested build itself, or an equal copy of it. */
import { readFileSync, realpathSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { fileHash, fileTextOrNull, orElse, plainHash, readJson } from '#foundation';
import { definitionPlace, programsOf, type RunFiles, readSimulationRecord } from '#harness/stored';

/** What a simulated run has read. `files`: their hashes, by real path. `images`: their ids. */
export type Inputs = Readonly<{ files: ReadonlyMap<string, string>; images: unknown }>;

/** The real paths that two definitions start or name, if they start their nodes with the same words. */
export type SharedLaunch = Readonly<Record<'now' | 'baseline', readonly string[]>> &
  Readonly<{
    runsImage: boolean;
    hasSameImageNames: boolean;
    /** Whether a path has a program or its sources, and not only configuration or data. */
    holdsCode(path: string): boolean;
  }>;

/**
 * `source`: the value of `--system`. `inputs` null: the nodes were real, so only the definition says which files they ran. `images`: the
 * ids that a run has recorded; undefined: none.
 */
export type Build = Readonly<{ source: string; inputs: Inputs | null; images: unknown }>;

export type Builds = Readonly<Record<'now' | 'baseline', Build>>;

/** Two checkouts may well share these. */
const installedPackages = /\/(?:node_modules|site-packages|\.[^/]+)\//;

/** `only`: the paths that count (default: all). Null: the run was not simulated. */
export function inputsOf(run: RunFiles, only?: readonly string[]): Inputs | null {
  const record = readSimulationRecord(run);
  if (record === null) return null;
  const read = programsOf(record).filter(([path]) => only?.includes(path) ?? true);
  return { files: new Map(read.map(([path, digest]) => [realPath(path), digest])), images: readJson(run.images) };
}

/**
 * Whether the baseline runs the very files of the tested build: nothing differs in how its nodes start or in what they read, and they have
 * no code of their own, or take a file from the project of the tested definition. One changed file of the tested build is enough too.
 */
export function runsTestedFiles({ now, baseline }: Builds, launch: SharedLaunch | null): boolean {
  if (borrowsChangedFile({ now, baseline })) return true;
  if (launch === null || !hasNothingElse(baseline.inputs, now.inputs)) return false;
  const hasSameImages = now.images !== undefined && isDeepStrictEqual(now.images, baseline.images);
  if (!launch.hasSameImageNames && !hasSameImages) return false;
  const pathsOf = ({ inputs }: Build, named: readonly string[]): readonly string[] =>
    inputs === null ? named : [...inputs.files.keys(), ...(launch.runsImage ? named : [])];
  const [tested, own] = [new Set(pathsOf(now, launch.now)), pathsOf(baseline, launch.baseline)];
  const shared = own.filter((path) => tested.has(path));
  const [project, folder] = [definitionPlace(now.source)?.project, folderOf(baseline)];
  const ofProject = shared.filter((path) => project !== undefined && isOwnFile(path, project));
  // The tested project may lie in the folder of the baseline.
  const isOfBaseline = (path: string): boolean =>
    isInside(path, folder) && (folder === folderOf(now) || !isInside(folderOf(now), folder));
  if (!ofProject.every(isOfBaseline)) return true;
  // An equal copy of the configuration does not make the same program another build.
  return own.every((path) => tested.has(path) || !launch.holdsCode(path));
}

/** Whether the baseline reads a file of the tested project in place of its own, different copy, as after `pip install -e`. */
function borrowsChangedFile({ now, baseline }: Builds): boolean {
  const [tested, own] = [definitionPlace(now.source)?.project, definitionPlace(baseline.source)?.project];
  if (tested === undefined || own === undefined) return false;
  // Two builds in one project have a folder each.
  const [from, to] = tested === own ? [folderOf(now), folderOf(baseline)] : [tested, own];
  const isOfBaseline = (path: string): boolean => isInside(path, to) && !isInside(from, to);
  return [...(baseline.inputs?.files.keys() ?? [])]
    .filter((path) => isOwnFile(path, from) && !isOfBaseline(path))
    .some((path) => orElse(() => !readFileSync(path).equals(readFileSync(join(to, relative(from, path)))), false));
}

/** Whether the definitions are equal, and each file that the tested run has read has an equal one at the same place beside the baseline. */
export async function isEqualCopy({ now, baseline }: Builds): Promise<boolean> {
  const text = fileTextOrNull(now.source);
  if (now.inputs === null || text === null || text !== fileTextOrNull(baseline.source)) return false;
  if (baseline.inputs === null || !hasNothingElse(baseline.inputs, now.inputs)) return false;
  const project = definitionPlace(now.source)?.project ?? '/';
  for (const [path, digest] of now.inputs.files) {
    if (baseline.inputs.files.has(path)) continue;
    const copy = await fileHash(join(folderOf(baseline), relative(folderOf(now), path))).catch(() => null);
    if (copy === null ? isOwnFile(path, project) : copy !== (await plainHash(path, digest))) return false;
  }
  return true;
}

/** Whether a run has read no content that the `other` has not. */
function hasNothingElse(inputs: Inputs | null, other: Inputs | null): boolean {
  const digests = new Set(other?.files.values());
  const files = [...(inputs?.files.values() ?? [])];
  return isDeepStrictEqual(inputs?.images, other?.images) && files.every((digest) => digests.has(digest));
}

function isOwnFile(path: string, project: string): boolean {
  return isInside(path, project) && !installedPackages.test(path.slice(project.length));
}

function isInside(path: string, folder: string): boolean {
  return path.startsWith(`${folder}/`);
}

function folderOf({ source }: Build): string {
  return realPath(dirname(source));
}

function realPath(path: string): string {
  return orElse(() => realpathSync(path), resolve(path));
}
