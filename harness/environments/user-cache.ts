import { mkdir, readdir, realpath, rm, stat } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join } from 'node:path';

const keptMax = 20;
const partialMs = 24 * 3_600_000;

/** The path of a folder in the user's cache, which may not exist. */
export function cachePath(name: string): string {
  return join(process.env['XDG_CACHE_HOME'] || join(homedir(), '.cache'), 'ballotproof', name);
}

/** Makes the folder, and returns its path without links. */
export async function madeFolder(path: string): Promise<string> {
  await mkdir(path, { recursive: true });
  return realpath(path);
}

/** Keeps the entries that were changed or touched last. Those whose name begins with a dot do not count, but a killed command may have left some. */
export async function removeOldest(folder: string): Promise<void> {
  const names = await readdir(folder);
  const paths = names.filter((name) => !name.startsWith('.')).map((name) => join(folder, name));
  const timeOf = (path: string): Promise<number> =>
    stat(path).then(
      ({ ctimeMs }) => ctimeMs,
      () => 0,
    );
  const used = await Promise.all(paths.map(async (path) => ({ path, atMs: await timeOf(path) })));
  const oldest = used.toSorted((one, other) => other.atMs - one.atMs).slice(keptMax);
  for (const path of names.filter((name) => /^\.(?:saving|unpacking)-/.test(name)).map((name) => join(folder, name)))
    if ((await timeOf(path)) < Date.now() - partialMs) await rm(path, { recursive: true, force: true });
  for (const { path } of oldest) await rm(path, { recursive: true, force: true });
}
