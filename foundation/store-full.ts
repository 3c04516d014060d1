import { randomUUID } from 'node:crypto';
import { type Channel, channel } from 'node:diagnostics_channel';
import { existsSync, rmSync, statfsSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { UsageError } from './operating-error.ts';
import { orElse } from './or-else.ts';

/** The disk of the store has no room. Nothing that a run has recorded on it can be trusted, and no further run can work. */
export class StoreFull extends UsageError {}

/** Gets the mount point whenever this process finds a store full, whoever catches the error. */
export const fullStores: Channel = channel('ballotproof:full-store');

/** With more room than this, a write has failed on another disk. */
const roomyBytes = 2 ** 26;

const wordings = {
  store: ['the store', 'choose another --store'],
  temporary: ['the temporary folder, in which nodes with secrets write,', 'set TMPDIR to a folder on another disk'],
} as const;

/** The error for the disk of `folder` if that takes no more data, or if `error` comes from a write that it has refused; null: neither. */
export function storeFull(folder: string, error?: unknown, kind: 'store' | 'temporary' = 'store'): StoreFull | null {
  let at = resolve(folder);
  while (!existsSync(at)) at = dirname(at);
  const isTight = (): boolean => {
    const { bavail, bsize } = statfsSync(at);
    return bavail * bsize < roomyBytes;
  };
  if (!(lacksRoom(error) && orElse(isTight, false)) && !lacksRoom(errorOfWrite(at))) return null;
  while (at !== dirname(at) && statSync(dirname(at)).dev === statSync(at).dev) at = dirname(at);
  fullStores.publish(at);
  const [name, remedy] = wordings[kind];
  return new StoreFull(`the disk of ${name} is full: it is mounted at ${at}. Make room there, or ${remedy}.`);
}

/** Whether the error, or a cause of it, is that of a write to a full disk. */
export function lacksRoom(error: unknown): boolean {
  if (!(error instanceof Error)) return false;
  const inner = 'suppressed' in error && 'error' in error ? [error.error, error.suppressed] : [error.cause];
  return ('code' in error && ['ENOSPC', 'EDQUOT'].includes(String(error.code))) || inner.some(lacksRoom);
}

/** The free blocks would not show a quota, or a lack of inodes. */
function errorOfWrite(folder: string): unknown {
  const path = join(folder, `.room-${randomUUID()}`);
  try {
    return writeFileSync(path, Buffer.alloc(16_384));
  } catch (error) {
    return error;
  } finally {
    orElse(() => rmSync(path, { force: true }), undefined);
  }
}
