import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';

/** By path, size and time of change, because a hunt would read the same files for each run. */
const knownHashes = new Map<string, Promise<string>>();

/** The SHA-256 of a file; null: it is no regular file. */
export async function fileHash(path: string): Promise<string | null> {
  const status = await stat(path);
  if (!status.isFile()) return null;
  const key = `${path} ${status.size} ${status.ctimeMs}`;
  const digest = knownHashes.get(key) ?? contentHash(path);
  knownHashes.set(key, digest);
  return digest;
}

async function contentHash(path: string): Promise<string> {
  const digest = createHash('sha256');
  for await (const chunk of createReadStream(path, { highWaterMark: 2 ** 20 })) digest.update(chunk);
  return digest.digest('hex');
}
