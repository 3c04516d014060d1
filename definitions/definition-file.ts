import { statSync } from 'node:fs';
import { extname } from 'node:path';
import { UsageError } from '#foundation';
import type { SystemDefinition } from './definition.ts';
import type { Settled } from './look/settled.ts';
import type { TestedDefinition } from './tested-definition.ts';

/** A definition with its name. */
export type LoadedDefinition = Readonly<{
  name: string;
  /** The value of `--system` that loads it again. */
  source: string;
  definition: SystemDefinition;
  isBundled?: boolean;
  /** The result of the look with which it was loaded. Its plans keep it. */
  settled?: Settled | undefined;
  /** The program that runs it in the simulator. */
  controller?: URL;
  /** For an adapter: makes the system, in place of `testedDefinition`. */
  adapted?(loaded: LoadedDefinition): TestedDefinition;
}>;

/** The definition in a YAML file or a module. Their readers load only now, because `check` must start without zod. @throws UsageError */
export async function definitionIn(
  path: string,
  routes?: SystemDefinition['routes'],
  settled?: Settled,
): Promise<SystemDefinition> {
  const expected = 'a definition is a .yaml, .json, .mts or .mjs file';
  if (statSync(path).isDirectory()) throw new UsageError(`--system ${path} is a folder; ${expected}.`);
  const extension = extname(path);
  if (/^\.(ya?ml|json)$/i.test(extension)) {
    return (await loadYamlReader()).loadYamlDefinition(path, routes, settled);
  }
  if (!/^(\.[cm]?[jt]s)?$/i.test(extension)) {
    throw new UsageError(`--system ${path}: the extension ${extension} is unknown; ${expected}.`);
  }
  if (extension === extension.toLowerCase()) return (await import('./module-definition.ts')).moduleDefinition(path);
  throw new UsageError(
    `--system ${path}: Node loads a module only if its extension is ${extension.toLowerCase()}; rename the file.`,
  );
}

let yamlReader: Promise<typeof import('./yaml/load-yaml-definition.ts')> | undefined;

/** After the first call, it needs no turn of the event loop. */
export function loadYamlReader(): Promise<typeof import('./yaml/load-yaml-definition.ts')> {
  yamlReader ??= import('./yaml/load-yaml-definition.ts');
  return yamlReader;
}
