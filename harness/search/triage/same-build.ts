/** Tells from files, and not from behaviour, whether a baseline has run a build of its own, and whether that is an equal copy of the tested one. */
import { readFileSync, realpathSync, statSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { fileHash, fileTextOrNull, orElse, plainHash, readJson } from '#foundation';
import { definitionPlace, programsOf, type RunFiles, readObservations, readSimulationRecord } from '#harness/stored';
import type { RunningCode, SeenServers } from '#interfaces';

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
 * `source`: the value of `--system`. `inputs` null: the nodes were real. `code`: what their processes ran (default: that was
 * not seen). `images`: the ids that a run has recorded; undefined: none.
 */
export type Build = Readonly<{
  source: string;
  inputs: Inputs | null;
  images: unknown;
  code?: readonly RunningCode[] | undefined;
}>;

export type Builds = Readonly<Record<'now' | 'baseline', Build>>;

/** Two checkouts may well share these. */
const installedPackages = /\/(?:node_modules|site-packages|\.[^/]+)\//;

/** These only say how to start a program, which may be the same for both builds. */
const launcherName = /\.(?:ba)?sh$|\/(?:package(?:-lock)?\.json|Makefile)$/;

/** `only`: the paths that count (default: all). Null: the run was not simulated. */
export function inputsOf(run: RunFiles, only?: readonly string[]): Inputs | null {
  const record = readSimulationRecord(run);
  if (record === null) return null;
  const read = programsOf(record).filter(([path]) => only?.includes(path) ?? true);
  return { files: new Map(read.map(([path, digest]) => [realPath(path), digest])), images: readJson(run.images) };
}

/** `read`: what the programs of a simulated run have read, which it does not store (default: that is not known). */
export function codeOf(run: RunFiles, read?: Pick<RunningCode, 'started' | 'loaded'>): Build['code'] {
  const record = readSimulationRecord(run);
  if (record === null) return orElse(() => readObservations(run)?.code, undefined);
  const [started, loaded] = [(read?.started ?? []).map(realPath), (read?.loaded ?? []).map(realPath)];
  return record.serverWords?.map((words) => ({ started, loaded, words }));
}

/** How the servers of both builds were seen, whatever commands have started them. */
export function seenServers({ now, baseline }: Builds): SeenServers {
  const [own, other] = [now, baseline].map(({ code = [] }) => new Set(code.map(({ words }) => words)));
  if (own === undefined || own.size === 0 || own.has(null) || !isDeepStrictEqual(own, other)) return 'other';
  return now.code?.some(({ hasTitle }) => hasTitle) === true ? 'titled' : 'alike';
}

/**
 * Whether the baseline is shown to run a build of its own: its nodes start in another way, or have read or run code that the tested ones have
 * not. They must take no file from the project of the tested definition then, and never a changed one.
 */
export function runsOwnBuild(builds: Builds, launch: SharedLaunch | null): boolean {
  if (borrowsChangedFile(builds)) return false;
  const { now } = builds;
  const baseline = seenServers(builds) === 'alike' ? withoutLaunchers(builds.baseline) : builds.baseline;
  if (launch === null || !hasNothingElse(baseline.inputs, now.inputs)) return true;
  const hasSameImages = now.images !== undefined && isDeepStrictEqual(now.images, baseline.images);
  if (!launch.hasSameImageNames && !hasSameImages) return true;
  const isSeen = now.inputs === null && !launch.runsImage && now.code !== undefined && baseline.code !== undefined;
  const pathsOf = (build: Build, named: readonly string[]): readonly string[] => {
    if (build.inputs !== null) return [...build.inputs.files.keys(), ...(launch.runsImage ? named : [])];
    return isSeen ? runPaths(build, named) : named;
  };
  const tested = new Set([...pathsOf(now, launch.now), ...(now.code ?? []).flatMap(({ loaded }) => loaded)]);
  const own = pathsOf(baseline, launch.baseline);
  const shared = [
    ...own.filter((path) => tested.has(path)),
    ...(isSeen ? launch.baseline.filter((path) => launch.now.includes(path)) : []),
  ];
  const [project, folder] = [definitionPlace(now.source)?.project, folderOf(baseline)];
  const ofProject = shared.filter((path) => project !== undefined && isOwnFile(path, project));
  // The tested project may lie in the folder of the baseline.
  const isOfBaseline = (path: string): boolean =>
    isInside(path, folder) && (folder === folderOf(now) || !isInside(folderOf(now), folder));
  if (!ofProject.every(isOfBaseline)) return false;
  // An equal copy of the configuration does not make the same program another build.
  return own.some((path) => !tested.has(path) && launch.holdsCode(path) && !isLauncher(path));
}

/** What a launcher such as `npm` has read does not tell two builds apart, if it has started the same servers. */
function withoutLaunchers(build: Build): Build {
  if (build.inputs === null) return build;
  const run = new Set(runPaths(build, []));
  const files = new Map([...build.inputs.files].filter(([path]) => run.has(path)));
  return { ...build, inputs: { ...build.inputs, files } };
}

/** The libraries and helpers of the machine come and go, so only those of the project count. `named` stands in for hidden arguments. */
function runPaths(build: Build, named: readonly string[]): readonly string[] {
  const project = definitionPlace(build.source)?.project ?? folderOf(build);
  return (build.code ?? []).flatMap(({ started, loaded, words, hasTitle }) => [
    ...started,
    ...loaded.filter((path) => isInside(path, project)),
    ...(words === null || hasTitle === true ? named : []),
  ]);
}

function isLauncher(path: string): boolean {
  const isScript = (): boolean =>
    statSync(path).size < 1e6 && /^#!.*\b(?:ba|da)?sh\b/.test(readFileSync(path, 'latin1'));
  return launcherName.test(path) || orElse(isScript, false);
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
