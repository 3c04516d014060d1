import { existsSync, statSync } from 'node:fs';
import { basename, extname } from 'node:path';
import { nearestWord, UsageError } from '#foundation';
import { knownSystems } from '../known-systems.ts';
import type { SystemDefinition } from './definition.ts';
import { moduleDefinition } from './module-definition.ts';

/** A definition with its name. `source` can be used to load it again. */
export type LoadedDefinition = Readonly<{ name: string; source: string; definition: SystemDefinition }>;

/**
 * The definition that `--system` names: a bundled system (`etcd`, also `systems/etcd`), or a file.
 * @throws UsageError with a description of the problem
 */
export async function loadDefinition(source: string): Promise<LoadedDefinition> {
  const known = source.replace(/^(\.\/)?systems\//, '').replace(/\/$/, '');
  const load = Object.hasOwn(knownSystems, known) ? knownSystems[known] : undefined;
  if (load !== undefined) return { name: known, source: known, definition: await load() };
  if (!existsSync(source)) throw new UsageError(unknownSystem(source));
  const name = basename(source, extname(source));
  return { name, source, definition: await definitionIn(source) };
}

function unknownSystem(source: string): string {
  const names = Object.keys(knownSystems);
  const nearest = nearestWord(source, names);
  const hint = nearest === null ? '' : ` Did you mean "${nearest}"?`;
  return `--system ${source}: there is no file or system with that name.${hint} Known: ${names.join(', ')}.`;
}

async function definitionIn(path: string): Promise<SystemDefinition> {
  const expected = 'a definition is a .yaml, .json, .mts or .mjs file';
  if (statSync(path).isDirectory()) throw new UsageError(`--system ${path} is a folder; ${expected}.`);
  const extension = extname(path);
  if (/^\.(ya?ml|json)$/i.test(extension)) {
    return (await import('../file/load-yaml-definition.ts')).loadYamlDefinition(path);
  }
  if (!/^(\.[cm]?[jt]s)?$/i.test(extension)) {
    throw new UsageError(`--system ${path}: the extension ${extension} is unknown; ${expected}.`);
  }
  if (extension === extension.toLowerCase()) return moduleDefinition(path);
  throw new UsageError(
    `--system ${path}: Node loads a module only if its extension is ${extension.toLowerCase()}; rename the file.`,
  );
}
