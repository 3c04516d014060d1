import { constants, copyFileSync, existsSync, readFileSync, realpathSync, statSync, symlinkSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { hasHash, isPrivate, isReadable, isScript, orElse, type Secrets, storedHash } from '#foundation';
import { scriptLimits } from '#harness/cluster';
import { type DefinitionPaths, keptProgram, programsOf, type SimulationRecord } from '#harness/stored';
import { cleanedLines } from './cleaned-lines.ts';
import { pathExporter } from './cleaned-record.ts';
import { archived, type Cleaners, isInAny } from './cleaners.ts';
import type { Stage } from './stage.ts';

/** A file that a replay needs. `name`: its place on another machine. `copy`: a file with that content here; null: there is none. */
export type InputFile = Readonly<{ name: string; hash: string; copy: string | null }>;

type Hiding = Readonly<{ clean: Cleaners; secrets: Secrets }>;

/** The files that a simulated run has read. `place`: where its definition is now. */
export async function recordedFiles(
  record: SimulationRecord,
  place: DefinitionPaths | null,
  { clean, secrets }: Hiding,
): Promise<readonly InputFile[]> {
  const exported = pathExporter(record, clean.output);
  const files: InputFile[] = [];
  for (const [path, hash] of programsOf(record)) {
    const name = exported(path);
    const isOfProject = place !== null && name.startsWith(`${archived.project}/`);
    const now = isOfProject ? join(place.project, relative(record.folders.project ?? place.project, path)) : null;
    const isUnchanged = now !== null && (await hasHash(now, hash, secrets));
    files.push({ name, hash, copy: isUnchanged ? now : isOfProject ? await keptProgram(hash) : null });
  }
  return files;
}

/** A run on real nodes records no inputs. So these are the files of the project that `text` names, as they are now. */
export async function namedFiles(
  text: string,
  { project, definition }: DefinitionPaths,
  { clean, secrets }: Hiding,
): Promise<readonly InputFile[]> {
  const paths = (text.match(/[\p{L}\d_./@+-]+/gu) ?? []).map((word) => resolve(project, dirname(definition), word));
  const files: InputFile[] = [];
  for (const path of new Set(paths)) {
    const hash = isInAny(path, [project]) && isReadable(path) ? await storedHash(path, secrets) : null;
    if (hash !== null && isInAny(realpathSync(path), [project]))
      files.push({ name: join(archived.project, clean.input(relative(project, path))), hash, copy: path });
  }
  return files;
}

/** Adds the small scripts without secrets that the archive does not have yet, and returns the other files. */
export function addScripts(
  stage: Stage,
  files: readonly InputFile[],
  { clean, secrets }: Hiding,
): readonly InputFile[] {
  const scripts = files.flatMap(({ name, copy }) =>
    copy !== null &&
    !stage.members.has(name) &&
    !/\/(?:\.\.|node_modules|site-packages)\//.test(name) &&
    statSync(copy).size <= scriptLimits.bytes &&
    isScript(copy, name) &&
    !isPrivate(copy, secrets)
      ? { name, copy, status: statSync(copy) }
      : [],
  );
  const bytes = scripts.reduce((sum, { status }) => sum + status.size, 0);
  if (scripts.length <= scriptLimits.files && bytes <= scriptLimits.bytes)
    for (const { name, copy, status } of scripts)
      stage.put(name, cleanedLines(readFileSync(copy), clean.input).bytes, (status.mode & 0o100) !== 0);
  return files.filter(({ name }) => !stage.members.has(name));
}

/** Puts the missing files and the project's npm packages beside the members, as a reader of the page would. They are not packed. */
export function lendFiles(stage: Stage, missing: readonly InputFile[], place: DefinitionPaths | null): void {
  for (const { name, copy } of missing)
    if (copy !== null && !name.includes('/node_modules/'))
      copyFileSync(copy, stage.pathOf(name), constants.COPYFILE_FICLONE);
  const packages = place === null ? null : join(place.project, 'node_modules');
  if (packages !== null && existsSync(packages))
    orElse(() => symlinkSync(packages, stage.pathOf(join(archived.project, 'node_modules'))), undefined);
}
