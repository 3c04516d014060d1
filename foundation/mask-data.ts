import { chmodSync, closeSync, type Dirent, lstatSync, openSync, readdirSync, readSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { maskSecrets, type Secrets } from './hidden-secrets.ts';
import { orElse } from './or-else.ts';

const chunkBytes = 2 ** 18;
/** Chunks overlap by this much, so that a secret with its surroundings lies in one of them. */
const overlapBytes = 2 ** 13;
/** A database may reserve terabytes that it never writes. Such a file is read this far beyond its blocks. */
const holeBytesMax = 2 ** 30;

/**
 * Overwrites the secrets in what the nodes of a run have written themselves, such as a configuration in their data, and in their cores. Call
 * it when they have ended. A file that this user may not change stays as it is.
 */
export function maskData(directory: string, all: Secrets = {}): void {
  const secrets = Object.fromEntries(
    Object.entries(all).filter(
      ([, one]) => typeof one === 'string' || one.kind !== 'public' || one.isDeclared === true,
    ),
  );
  if (Object.keys(secrets).length === 0) return;
  const chunks = { read: Buffer.alloc(chunkBytes), empty: Buffer.alloc(chunkBytes) };
  const maskFolder = (folder: string): void => {
    for (const entry of entriesOf(folder)) {
      const path = join(folder, entry.name);
      if (entry.isDirectory()) maskFolder(path);
      else if (entry.isFile()) orElse(() => maskFile(path, secrets, chunks), undefined);
    }
  };
  const foldersIn = (folder: string): readonly string[] =>
    entriesOf(folder).flatMap((entry) => (entry.isDirectory() ? join(folder, entry.name) : []));
  for (const folder of [...foldersIn(join(directory, 'nodes')).flatMap(foldersIn), join(directory, 'cores')])
    maskFolder(folder);
}

function entriesOf(folder: string): readonly Dirent[] {
  return orElse(() => readdirSync(folder, { withFileTypes: true }), []);
}

function maskFile(path: string, secrets: Secrets, { read, empty }: Readonly<Record<'read' | 'empty', Buffer>>): void {
  const { size, blocks, nlink, mode } = lstatSync(path);
  // Its other name may be a file of the user.
  if (nlink > 1) return;
  if ((mode & 0o600) !== 0o600) chmodSync(path, mode | 0o600);
  const file = openSync(path, 'r+');
  try {
    for (let at = 0; at < Math.min(size, blocks * 512 + holeBytesMax); at += chunkBytes - overlapBytes) {
      const bytes = read.subarray(0, readSync(file, read, 0, chunkBytes, at));
      if (!bytes.equals(empty) && maskSecrets(bytes, secrets)) writeSync(file, bytes, 0, bytes.length, at);
    }
  } finally {
    closeSync(file);
  }
}
