import { existsSync, statSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { fileTextOrNull, UsageError } from '#foundation';
import { composeNames, newFromCompose } from './compose/new-from-compose.ts';
import type { GivenLines } from './given-lines.ts';
import { newExample } from './new-example.ts';

export type NewOptions = GivenLines & Readonly<{ example?: boolean; client?: string; roles?: boolean }>;

/**
 * Writes a definition into `folder`: for the Compose file that `words` name or that the folder has, or else for an example. `words`: a name,
 * Compose files, both or none. Replaces no file. @throws UsageError
 */
export async function newSystem(words: readonly string[], options: NewOptions, folder: string): Promise<number> {
  const { example = false, client, roles = false } = options;
  const name = words.find(
    (word, at) =>
      !isComposeFile(word, folder) && (at === 0 || !/\.ya?ml$/i.test(word) || !existsSync(join(folder, word))),
  );
  const files = words.filter((word) => word !== name);
  const flag = example ? '--example' : roles ? '--roles' : client === undefined ? null : '--client';
  if (flag !== null && files.length > 0)
    throw new UsageError(`${flag} writes an example, and reads no Compose file; leave out one of the two.`);
  const isFile = (path: string): boolean => statSync(join(folder, path), { throwIfNoEntry: false })?.isFile() === true;
  const found = files.length > 0 || flag !== null ? files : composeNames.filter(isFile).slice(0, 1);
  if (found.length > 0)
    return newFromCompose(
      found.map((file) => resolve(folder, file)),
      name,
      folder,
      options,
    );
  if ((options.write ?? options.read) !== undefined)
    throw new UsageError(
      `--write and --read need a Compose file; ${flag === null ? 'name one' : `leave out ${flag}`}.`,
    );
  return newExample(name ?? (roles ? 'my-shop' : 'my-kv'), folder, client, roles);
}

/** The name of a system may end in `.yaml` too. */
function isComposeFile(word: string, folder: string): boolean {
  if (!/\.ya?ml$/i.test(word)) return false;
  if (word !== basename(word) || composeNames.includes(word)) return true;
  const text = fileTextOrNull(join(folder, word)) ?? '';
  return /^(?:services|include):|"services"\s*:/m.test(text) && !/^(?:compose|containers):/m.test(text);
}
