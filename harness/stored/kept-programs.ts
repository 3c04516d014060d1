/**
 * The programs and other input files of failing simulated runs, by their hash, so that `retest` can run them after they have been rebuilt.
 * They lie in the user's cache, because runs are passed around.
 */
import { randomUUID } from 'node:crypto';
import { constants } from 'node:fs';
import { chmod, copyFile, readdir, readFile, rename, rm, stat, utimes } from 'node:fs/promises';
import { join } from 'node:path';
import { cachePath, hasHash, madeFolder, maskedPrefix, type Secrets, secretFileBytesMax } from '#foundation';
import { places } from '#simulator';
import type { SimulationRecord } from './simulation-record.ts';

const cacheBytesMax = 2 * 2 ** 30;

/** Keeps the inputs of a run, except private keys. A cache that cannot be written does not harm the run. */
export async function keepPrograms(
  record: Pick<SimulationRecord, 'files'>,
  secrets: Secrets = {},
  bytesMax: number = cacheBytesMax,
): Promise<void> {
  const folder = await madeFolder(cachePath('programs')).catch(() => null);
  if (folder === null) return;
  let hasGrown = false;
  for (const [path, digest] of programsOf(record)) {
    if ((await keptProgram(digest)) !== null) continue;
    const partial = join(folder, `.saving-${randomUUID()}`);
    try {
      const { size, atime, mtime } = await stat(path);
      if (size > bytesMax / 4 || (await holdsPrivateKey(path, size))) continue;
      await copyFile(path, partial, constants.COPYFILE_FICLONE);
      await utimes(partial, atime, mtime);
      // It may have been rebuilt since the run.
      if (await hasHash(partial, digest, secrets)) await rename(partial, join(folder, digest));
      hasGrown = true;
    } catch {
      // `retest` names the file if it needs it.
    } finally {
      await rm(partial, { force: true }).catch(() => undefined);
    }
  }
  if (hasGrown) await removeUnused(folder, bytesMax).catch(() => undefined);
}

/** The path of the copy with this hash; null: there is none. It counts as used now. */
export async function keptProgram(digest: string): Promise<string | null> {
  if (!/^[\da-f]{64}$/.test(digest.replace(maskedPrefix, ''))) return null;
  const path = join(cachePath('programs'), digest);
  const status = await stat(path).catch(() => null);
  if (status === null) return null;
  await chmod(path, status.mode).catch(() => undefined); // programs may see the other times of the file
  return path;
}

/** The paths and hashes of a run's inputs, without the packages of Ballotproof and the files that Python derives. */
export function programsOf({ files }: Pick<SimulationRecord, 'files'>): readonly (readonly [string, string])[] {
  return Object.entries(files).filter(
    ([path]) => !path.startsWith(`${places.packages}/`) && !path.includes('/__pycache__/'),
  );
}

/** In a text, in JSON, in a key store of Java, or in DER as PKCS #1, #8, #12 and SEC 1 begin. A program may have keys for its self-tests. */
async function holdsPrivateKey(path: string, size: number): Promise<boolean> {
  const content = size > secretFileBytesMax ? '' : await readFile(path, 'latin1');
  if (content.startsWith('\x7fELF')) return false;
  const inText = /-----BEGIN [A-Z ]*PRIVATE KEY(?: BLOCK)?-----(?:\s|\\[rn]|[\w-]+: .*)*[A-Za-z\d+/]{40}/;
  // oxlint-disable-next-line no-control-regex -- the formats are binary
  const inBinary = /^(?:\xfe\xed\xfe\xed|\xce\xce\xce\xce|0(?:[\0-\x80]|\x81.|\x82..)\x02\x01[\0\x01\x03][\x02\x040])/s;
  return inText.test(content) || inBinary.test(content);
}

async function removeUnused(folder: string, bytesMax: number): Promise<void> {
  const paths = (await readdir(folder)).map((name) => join(folder, name));
  const entries = await Promise.all(paths.map(async (path) => ({ path, status: await stat(path) })));
  let bytes = 0;
  for (const { path, status } of entries.toSorted((one, other) => other.status.ctimeMs - one.status.ctimeMs)) {
    bytes += status.size;
    if (bytes > bytesMax) await rm(path, { force: true });
  }
}
