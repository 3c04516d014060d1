import type { Stats } from 'node:fs';
import { open, readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';

export type DataFile = Readonly<{ path: string; status: Stats }>;

/** All regular files below `directory`, ordered by path. A running node may remove some meanwhile. */
export async function dataFiles(directory: string): Promise<readonly DataFile[]> {
  const entries = await readdir(directory, { withFileTypes: true }).catch(ifGone([]));
  const files: DataFile[] = [];
  for (const entry of entries.toSorted((one, other) => (one.name < other.name ? -1 : 1))) {
    const path = join(directory, entry.name);
    if (entry.isDirectory()) files.push(...(await dataFiles(path)));
    const status = entry.isFile() ? await stat(path).catch(ifGone(null)) : null;
    if (status !== null) files.push({ path, status });
  }
  return files;
}

/** At most `length` bytes from `at` on; none if the file is gone. */
export async function readBytes(path: string, at: number, length: number): Promise<Buffer> {
  const file = await open(path, 'r').catch(ifGone(null));
  try {
    const bytes = Buffer.allocUnsafe(length);
    return bytes.subarray(0, (await file?.read(bytes, 0, length, at))?.bytesRead ?? 0);
  } finally {
    await file?.close();
  }
}

/** Writes and syncs. */
export async function writeBytes(path: string, at: number, bytes: Buffer): Promise<void> {
  const file = await open(path, 'r+');
  try {
    await file.write(bytes, 0, bytes.length, at);
    await file.datasync();
  } finally {
    await file.close();
  }
}

function ifGone<T>(fallback: T): (error: NodeJS.ErrnoException) => T {
  return (error) => {
    if (error.code !== 'ENOENT') throw error;
    return fallback;
  };
}
