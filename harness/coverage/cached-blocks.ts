import { randomUUID } from 'node:crypto';
import { open, readdir, readFile, rename, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { cachePath, madeFolder } from '#foundation';
import type { ProgramBlocks } from './blocks.ts';
import { programBlocks } from './program-blocks.ts';

/** Raise it when a program gets other blocks, or they get other numbers. */
export const blocksVersion = 4;

/** Raise it when the lists get another field. Saved coverage stays valid then. */
const fieldsVersion = 3;
const cachedMax = 100;

/** `programBlocks`, from the user's cache if that has them. `hash`: of the program. @throws NotCoverable; the reason of `signal` */
export function cachedBlocks(path: string, hash: string, signal: AbortSignal): Promise<ProgramBlocks> {
  return cachedList(hash, async () => {
    // The path leads nowhere once its process has ended.
    await using program = await open(path);
    return await programBlocks(`/proc/${process.pid}/fd/${program.fd}`, signal);
  });
}

/** The same for anything that `list` makes. */
export async function cachedList<List>(hash: string, list: () => Promise<List>): Promise<List> {
  const folder = cachePath('blocks');
  const name = `${hash}-${blocksVersion}.${fieldsVersion}`;
  const cached = await readFile(join(folder, name))
    .then((bytes): List => deserialize(bytes))
    .catch(() => null);
  if (cached !== null) return cached;
  const blocks = await list();
  await keep(folder, name, blocks).catch(() => undefined); // the cache may be read-only
  return blocks;
}

/** Also removes the oldest lists. */
async function keep(folder: string, name: string, blocks: unknown): Promise<void> {
  const part = join(await madeFolder(folder), `.saving-${randomUUID()}`);
  try {
    await writeFile(part, serialize(blocks));
    await rename(part, join(folder, name));
  } finally {
    await rm(part, { force: true });
  }
  const paths = (await readdir(folder)).map((one) => join(folder, one));
  const dated = await Promise.all(paths.map(async (path) => ({ path, ms: (await stat(path)).mtimeMs })));
  for (const { path } of dated.toSorted((one, other) => other.ms - one.ms).slice(cachedMax)) await rm(path);
}
