/** The names in a folder of the real machine are an input of the run. Bun, for example, lists each folder above its script. */
import { hash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolders } from '../roots/machine-root.ts';
import { projectLevels } from '../user-folders.ts';
import type { Host } from './host.ts';

/** The entries that a program of `host` sees in the folder at `path`. The first listing of each folder is recorded. */
export function listedNames<Entry extends Readonly<{ name: Buffer }>>(
  host: Host,
  path: string,
  entries: readonly Entry[],
): readonly Entry[] {
  const { root, world } = host;
  // The folders above the project have a link for each real entry. Those to the temporary files of other programs lead nowhere.
  const isTemporary = projectLevels(world.request.folders.project).some(
    ([at, real], level) => level > 0 && at === path && temporaryFolders.includes(real),
  );
  const shown = isTemporary
    ? entries.filter(({ name }) => existsSync(root.outside(join(path, name.toString()), true)))
    : entries;
  const input = root.input(join(path, '/'));
  if (input !== null && !world.listings.has(input))
    world.listings.set(input, hash('sha256', shown.map(({ name }) => name.toString('latin1')).join('/')));
  return shown;
}
