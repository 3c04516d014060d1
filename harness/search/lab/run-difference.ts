import { hash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, isAbsolute, join, relative, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { readHistory } from '#checker';
import { fileTextOrNull, invariant, isSameCommit, maskedPrefix, OperatingError, orElse, readJson } from '#foundation';
import { partialResults } from '#harness/report';
import { LogLines, programsOf, type RunFiles, readSimulationRecord, type SimulationRecord } from '#harness/stored';
import { firstDifference, outsidePath, relocatedPath } from '#simulator';

/** The first records in which two simulated runs differ. `place`: such as "line 3 of history.jsonl". Null: that run has no such record. */
export type RunDifference = Readonly<{
  place: string;
  one: string | null;
  other: string | null;
  /** A likely cause and its remedy, in sentences. Absent: none is known. */
  suspect?: string;
}>;

/** Of a long line, this many characters are shown on each side of the difference. */
const contextMax = 150;

/**
 * Compares two simulated runs of a definition. The trace has no contents of files, so the histories and the logs are compared too.
 * Null: they are the same run. @throws OperatingError RUN_UNREADABLE
 */
export function runDifference(one: RunFiles, other: RunFiles, nodes: readonly string[]): RunDifference | null {
  const { hash, unseededPrograms: [program] = [] } = recordOf(one);
  const otherHash = recordOf(other).hash;
  const found =
    hash === otherHash
      ? textDifference(one, other, nodes, (text) => text)
      : (traceDifference(one, other, nodes) ?? { place: 'the hash', one: hash, other: otherHash });
  if (found === null || program === undefined) return found;
  const suspect = `${program} has a static libstdc++ without symbols, whose std::random_device reads the real processor. Do not strip it, or link libstdc++ dynamically.`;
  return { ...found, suspect };
}

/** Like `runDifference`, for a run that was stopped early. Null: it is the beginning of `whole`. */
export function beginningDifference(whole: RunFiles, begun: RunFiles, nodes: readonly string[]): RunDifference | null {
  const inTrace = traceDifference(whole, begun, nodes);
  if (inTrace !== null && inTrace.other !== null) return inTrace;
  return textDifference(whole, begun, nodes, (text, beginning) => (text.startsWith(beginning) ? beginning : text));
}

/** Whether two simulated runs have the same calls, packets, operations and logs before a time of their histories. Their plans may differ. */
export async function isSameBefore(
  runs: readonly [RunFiles, RunFiles],
  nodes: readonly string[],
  ms: number,
): Promise<boolean> {
  const beginningOf = async (files: RunFiles): Promise<unknown> => {
    const { ops } = await readHistory(files.history);
    const logs = nodes.map((node) => join(files.nodes, node, 'node.log')).filter(existsSync);
    const lines = logs.map((path) => {
      using log = new LogLines(path);
      return log.texts(0, log.firstAfter(ms));
    });
    // A muted step has other events, which shift the indexes.
    return [lines, ops.flatMap((op) => (op.process !== 'nemesis' && op.timeNs < ms * 1e6 ? { ...op, index: 0 } : []))];
  };
  const [one, other] = runs;
  // A trace begins a little before its history, so a little less of it is compared.
  const partedNs = firstDifference(one.trace, other.trace, nodes)?.atNs ?? Number.POSITIVE_INFINITY;
  return partedNs >= ms * 1e6 && isDeepStrictEqual(await beginningOf(one), await beginningOf(other));
}

/** The inputs besides the plan in which two simulated runs differ, in words. `commit` is that of `other`, and `storedCommit` that of `one`. */
export function changedInputs(
  one: RunFiles,
  other: RunFiles,
  commit: string | null,
  storedCommit: string | null = commit,
): readonly string[] {
  const before = recordOf(one);
  const now = recordOf(other);
  const versions = [
    ['the kernel', before.machine.kernel, now.machine.kernel],
    ['the processor', before.machine.processor, now.machine.processor],
    ['the list of low hard limits', ...[before, now].map(({ machine }) => machine.lowLimits.join(' ') || 'empty')],
    ['Node', before.machine.node, now.machine.node],
    ...(isSameCommit(storedCommit, commit)
      ? []
      : [["Ballotproof's commit", storedCommit ?? 'unknown', commit ?? 'unknown']]),
  ];
  const model = before.model;
  const otherModel = now.model;
  // Every other difference may follow from this one.
  if (model !== otherModel)
    return [`the version of Ballotproof: it had simulation model ${model}, and has ${otherModel}`];
  return [
    ...changedImages(one, other),
    ...changedHashes(relocatedFiles(before, now), now.files, 'read').map((change) => `the file ${change}`),
    ...changedHashes(before.variables, now.variables, 'set').map((change) => `the variable ${change}`),
    ...(definitionText(one) === definitionText(other) ? [] : ['the definition has changed']),
    ...versions.flatMap(([what, was, is]) => (was === is ? [] : [`${what} was ${was}, and is ${is}`])),
  ];
}

/**
 * The folders that two simulated runs have listed with different results, in words. Most programs ignore most names, so these count as
 * changed inputs only if the runs differ.
 */
export function changedListings(one: RunFiles, other: RunFiles): readonly string[] {
  const { listings: before = {} } = recordOf(one);
  const { listings: now = {}, folders } = recordOf(other);
  return Object.keys(before)
    .filter((path) => path in now && before[path] !== now[path])
    .map((path) => `the names in the folder ${resolve(outsidePath(path, folders))} have changed`);
}

/** Whether all inputs of a simulated run besides its plan are those of the `other`, which may have read further files. */
export function hasInputsOf(one: RunFiles, other: RunFiles): boolean {
  const [storedCommit = null, commit = null] = [one, other].map((files) => partialResults(files).commit);
  return changedInputs(one, other, commit, storedCommit).every((change) => change.endsWith(onlyIn('read', 'new')));
}

/** The images, files and definition in which the programs of two simulated runs differ, in words. */
export function changedPrograms(one: RunFiles, other: RunFiles): readonly string[] {
  const before = recordOf(one);
  const now = recordOf(other);
  const [was = {}, is = {}] = [relocatedFiles(before, now), now.files].map((files) =>
    Object.fromEntries(programsOf({ files })),
  );
  const images = changedImages(one, other);
  return [
    ...(images.length === 0
      ? []
      : [images.length === 1 ? images.join() : `the images of ${images.length} containers have changed`]),
    ...changedHashes(was, is, 'read').map((change) => `the file ${change}`),
    ...(definitionText(one) === definitionText(other) ? [] : ['the definition has changed']),
  ];
}

/** `names`: those of the two runs. */
export function differenceLines(
  { place, one, other, suspect }: RunDifference,
  names: readonly [string, string],
): string[] {
  const width = Math.max(...names.map(({ length }) => length)) + 1;
  const records = [one, other].map(
    (text, at) => `  ${`${names[at]}:`.padEnd(width)} ${text ?? 'nothing; it has ended'}`,
  );
  return [`First difference, at ${place}:`, ...records, ...(suspect === undefined ? [] : [suspect])];
}

function traceDifference(one: RunFiles, other: RunFiles, nodes: readonly string[]): RunDifference | null {
  const architectures = new Set(
    [one, other].flatMap((files) => readSimulationRecord(files) ?? []).map((record) => record.architecture),
  );
  invariant(architectures.size < 2, 'only traces of one architecture are compared', { directory: one.directory });
  try {
    const found = firstDifference(one.trace, other.trace, nodes);
    return found && { place: `record ${found.number} of the trace`, one: found.one, other: found.other };
  } catch (error) {
    throw new OperatingError('RUN_UNREADABLE', `cannot compare ${one.trace} with ${other.trace}.`, { cause: error });
  }
}

/** `compared`: the part of a text of `one` that has to equal the text of `other`. */
function textDifference(
  one: RunFiles,
  other: RunFiles,
  nodes: readonly string[],
  compared: (text: string, otherText: string) => string,
): RunDifference | null {
  const { cleanedLines = {} } = recordOf(one);
  for (const path of [one.history, ...nodes.map((node) => join(one.nodes, node, 'node.log'))]) {
    const name = relative(one.directory, path);
    const read = (file: string): string => withEmptyLines(fileTextOrNull(file) ?? '', cleanedLines[name]);
    const otherText = read(join(other.directory, name));
    const text = compared(read(path), otherText);
    if (text === otherText) continue;
    let at = 0;
    while (text[at] === otherText[at]) at += 1;
    const before = text.slice(0, at).split('\n');
    const from = at - Math.min(contextMax, before.at(-1)?.length ?? 0);
    const lineIn = (whole: string): string | null =>
      from === whole.length ? null : (whole.slice(from, at + contextMax).split('\n')[0] ?? '');
    return { place: `line ${before.length} of ${name}`, one: lineIn(text), other: lineIn(otherText) };
  }
  return null;
}

function withEmptyLines(text: string, numbers: readonly number[] | undefined): string {
  if (numbers === undefined) return text;
  const lines = text.split('\n');
  for (const number of numbers) if (number < lines.length) lines[number] = '';
  return lines.join('\n');
}

function changedImages(one: RunFiles, other: RunFiles): readonly string[] {
  const [before = {}, now = {}] = [one, other].map(
    ({ images }) => readJson(images) as Readonly<Record<string, string>> | undefined,
  );
  const short = (id = 'none'): string => id.slice(0, 19);
  return Object.keys({ ...before, ...now }).flatMap((name) =>
    before[name] === now[name] ? [] : `the image of ${name} was ${short(before[name])}, and is ${short(now[name])}`,
  );
}

/** The files of `before`, under the paths that they have on the machine of `now`. */
function relocatedFiles({ files, folders: from }: SimulationRecord, now: SimulationRecord): SimulationRecord['files'] {
  const to = now.folders;
  const pathOf = (path: string): string => (path in now.files ? path : relocatedPath(path, from, to));
  // An exported run knows only the names of some files.
  const found = (path: string): string =>
    isAbsolute(path) ? path : (Object.keys(now.files).find((other) => basename(other) === basename(path)) ?? path);
  // A run that did not know a secret, or is from an earlier release, has the plain hash of its file.
  const comparable = (path: string, digest: string): readonly [string, string] => {
    const own = now.files[path] ?? '';
    const isSame = own.startsWith(maskedPrefix) && orElse(() => hash('sha256', readFileSync(path)) === digest, false);
    return [path, isSame ? own : digest];
  };
  return Object.fromEntries(Object.entries(files).map(([path, digest]) => comparable(found(pathOf(path)), digest)));
}

function changedHashes(before: SimulationRecord['files'], now: SimulationRecord['files'], verb: string): string[] {
  const names = Object.keys({ ...before, ...now }).filter((name) => before[name] !== now[name]);
  const isInBoth = (name: string): boolean => name in before && name in now;
  return [
    ...names.filter(isInBoth).map((name) => `${name} has changed`),
    ...names.filter((name) => !isInBoth(name)).map((name) => `${name} ${onlyIn(verb, name in now ? 'new' : 'stored')}`),
  ];
}

function onlyIn(verb: string, run: 'new' | 'stored'): string {
  return `was ${verb} only in the ${run} run`;
}

/** Null: the system is bundled. */
function definitionText({ directory }: RunFiles): string | null {
  const copy = readdirSync(directory).find((name) => /^definition(\.\w+)?$/.test(name));
  return copy === undefined ? null : fileTextOrNull(join(directory, copy));
}

function recordOf(files: RunFiles): SimulationRecord {
  const record = readSimulationRecord(files);
  invariant(record !== null, 'only simulated runs that have ended are compared', { directory: files.directory });
  return record;
}
