import { appendFileSync, closeSync, openSync, statSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { NodeFiles } from '#harness/stored';
import { OffDiskState } from './off-disk-state.ts';

type Use = Readonly<{ name?: string; flags?: string; isInLayer?: boolean; isOnDisk?: boolean }> &
  Partial<Record<'isWritten' | 'isRead', boolean>>;

/** This process stands for a node that uses a file before and after a power failure. The test sets the times of the file. */
async function isState(use: Use): Promise<boolean> {
  const { name = 'wal', flags = 'a', isInLayer = false, isOnDisk = false, isWritten = true, isRead = true } = use;
  const folder = testFolder('off-disk-');
  const path = join(folder, name);
  appendFileSync(path, 'entry');
  const descriptor = openSync(path, flags);
  onTestFinished(() => {
    closeSync(descriptor);
  });
  const state = new OffDiskState({
    processes: async () => [process.pid],
    changedFiles: async () => (isInLayer ? [path] : []),
    files: new NodeFiles(folder),
    dataDirectory: isOnDisk ? folder : '/proc',
  });
  const inSeconds = (seconds: number): Date => new Date(Date.now() + 1000 * seconds);
  state.noteReady();
  utimesSync(path, inSeconds(-60), inSeconds(isWritten ? 60 : -60));
  await state.noteFailure();
  if (isRead) utimesSync(path, inSeconds(60), statSync(path).mtime);
  await state.look();
  return state.path === path;
}

test.each<[Use, boolean]>([
  [{}, true],
  [{ flags: 'r', isInLayer: true }, true],
  [{ flags: 'r' }, false],
  [{ isRead: false }, false],
  [{ isWritten: false }, false],
  [{ isOnDisk: true }, false],
  [{ name: 'node.log' }, false],
])(
  'a file that a node writes while it serves, and reads after a power failure, has state: %j, %s',
  async (use, expected) => {
    expect(await isState(use)).toBe(expected);
  },
);
