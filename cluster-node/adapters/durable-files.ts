import { closeSync, fsyncSync, openSync, renameSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';

/**
 * After a crash or a power failure, the file has either its old content or all of `bytes`. Returns a descriptor of the new file,
 * opened with `flags`. Everything is opened before the rename, so that a full file table leaves the old file in place.
 */
export function replaceFile(path: string, bytes: Buffer, flags: number | 'r'): number {
  writeFileSync(`${path}.new`, bytes, { flush: true });
  const directory = openSync(dirname(path), 'r');
  try {
    const descriptor = openSync(`${path}.new`, flags);
    renameSync(`${path}.new`, path);
    fsyncSync(directory);
    return descriptor;
  } finally {
    closeSync(directory);
  }
}

/** Syncs a directory, so that a new file in it is durable. */
export function syncDirectory(path: string): void {
  const descriptor = openSync(path, 'r');
  try {
    fsyncSync(descriptor);
  } finally {
    closeSync(descriptor);
  }
}

/** Runs housekeeping that can wait while the file table of the process is full. */
export function unlessOutOfFiles(task: () => void): void {
  try {
    task();
  } catch (error) {
    if (!(error instanceof Error && 'code' in error && error.code === 'EMFILE')) throw error;
  }
}
