import { existsSync } from 'node:fs';
import { basename, extname } from 'node:path';
import { definitionIn, type LoadedDefinition } from '#definitions';
import { moduleUrl, nearestWord, UsageError } from '#foundation';
import { knownSystems } from './known-systems.ts';

/** The program that runs a definition in the simulator. It loads the definition again. */
export const controller: URL = moduleUrl('systems/simulated-controller.ts');

/**
 * The definition that `--system` names: a bundled system (`etcd`, also `systems/etcd`), or a file.
 * @throws UsageError with a description of the problem
 */
export async function loadDefinition(source: string): Promise<LoadedDefinition> {
  const known = source.replace(/^(\.\/)?systems\//, '').replace(/\/$/, '');
  const load = Object.hasOwn(knownSystems, known) ? knownSystems[known] : undefined;
  if (load !== undefined) return { name: known, source: known, definition: await load(), isBundled: true, controller };
  if (!existsSync(source)) throw new UsageError(unknownSystem(source));
  const name = basename(source, extname(source));
  return { name, source, definition: await definitionIn(source), controller };
}

function unknownSystem(source: string): string {
  const names = Object.keys(knownSystems);
  const nearest = nearestWord(source, names);
  const hint = nearest === null ? '' : ` Did you mean "${nearest}"?`;
  return `--system ${source}: there is no file or system with that name.${hint} Known: ${names.join(', ')}.`;
}
