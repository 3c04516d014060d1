/** The user's cache is private, because images and programs may contain keys. */
import { chmod, mkdir, realpath, stat } from 'node:fs/promises';
import { homedir } from 'node:os';
import { join } from 'node:path';

/** The path of a folder in the user's cache, which may not exist. */
export function cachePath(name: string): string {
  return join(process.env['XDG_CACHE_HOME'] || join(homedir(), '.cache'), 'ballotproof', name);
}

/** Makes the folder, closes it to other users, and returns its path without links. */
export async function madeFolder(path: string): Promise<string> {
  await mkdir(path, { recursive: true, mode: 0o700 });
  if ((await stat(path)).uid === process.getuid?.()) await chmod(path, 0o700);
  return realpath(path);
}
