/** Where the definition of a run lies: on the machine that makes the run, and on one that repeats it. */

import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { basename, dirname, extname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import { fileURLToPath } from 'node:url';
import { foldersUp, isCopyOf, isReadable, orElse, packageRoot, pathEnds } from '#foundation';
import type { SystemProfile } from '#interfaces';
import type { RunFiles } from './run-store.ts';
import { readSimulationRecord } from './simulation-record.ts';

/** `definition`: the path of the file in the project. */
export type DefinitionPaths = Readonly<{ project: string; definition: string }>;

/**
 * The project of a definition is its Git repository, or else its own folder. `earlier`: the `definition` of a run that is repeated, whose
 * project is kept. Null: `source` names no file.
 */
export function definitionPlace(source: string, earlier?: string): DefinitionPaths | null {
  if (!isReadable(source)) return null;
  const file = join(realpathSync(dirname(source)), basename(source));
  const own = resolve(fileURLToPath(packageRoot));
  const project =
    earlier !== undefined && file.endsWith(sep + earlier)
      ? resolve(file.slice(0, -earlier.length))
      : (foldersUp(dirname(file)).find((folder) => folder === own || existsSync(join(folder, '.git'))) ??
        dirname(file));
  return { project, definition: relative(project, file) };
}

/** The project that a simulation shows. A bundled system in YAML has its folder as one, so that its runs are the same in each installation. */
export function simulatedPlace(
  { source, isBundled = false }: Pick<SystemProfile, 'source' | 'isBundled'>,
  earlier?: string,
): DefinitionPaths | null {
  return isBundled ? definitionPlace(bundledYaml(source), `${source}.yaml`) : definitionPlace(source, earlier);
}

/** The path of a bundled system's definition. The file exists only if the system is written in YAML. */
export function bundledYaml(name: string): string {
  return fileURLToPath(new URL(`systems/${name}/${name}.yaml`, packageRoot));
}

/**
 * The definition of a stored run, whose `--system` was `source`. It may have been made in another folder, or on another machine. Null: it is
 * not here. `madeIn`: the directory that the run had there.
 */
export function findDefinition(files: RunFiles, source: string, madeIn?: string): string | null {
  if (isReadable(source)) return source;
  const { definition = source, folders } = readSimulationRecord(files) ?? {};
  const text = (path: string): string | null => orElse(() => readFileSync(path, 'utf8'), null);
  const stored = text(join(files.directory, `definition${extname(source)}`));
  const names = isAbsolute(definition) ? pathEnds(definition) : [definition];
  // Another file may have the same name.
  const same = [...foldersUp(process.cwd()), ...foldersUp(dirname(files.directory)), fileURLToPath(packageRoot)]
    .flatMap((folder) => names.map((name) => resolve(folder, name)))
    .filter((path) => isReadable(path) && stored !== null && isCopyOf(stored, text(path) ?? ''));
  const known = [folders?.project, files.project].flatMap((folder) => (folder ? resolve(folder, definition) : []));
  // Results that were unpacked into the project lie as far from the definition as they did before, even if that has changed.
  const moved =
    madeIn !== undefined && isAbsolute(definition) ? [resolve(files.directory, relative(madeIn, definition))] : [];
  return [...same, ...moved, ...known].find(isReadable) ?? null;
}
