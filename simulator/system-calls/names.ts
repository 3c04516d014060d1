/** Changes to names. On the disk of a node, each is recorded, so that it can be lost. */
import { dirname } from 'node:path';
import { type ArgumentIndex, AT_FDCWD, pathAt } from '#simulator/tracer';
import type { Disk } from '../disk/disk.ts';
import { statusAt, withoutLinks } from '../disk/name-journal.ts';
import { ERROR } from '../linux.ts';
import { machinePath } from '../machine-files.ts';
import type { Thread } from '../thread.ts';
import type { Handler, Handlers } from './handlers.ts';

const RENAME_EXCHANGE = 2;

/** Where a path is among the arguments of a call: the index of its folder's descriptor, if there is one, and its own. */
type PathIndex = readonly [folder: ArgumentIndex | null, path: ArgumentIndex];

export const nameCalls: Handlers = {
  'mkdir rmdir unlink mknod': changingName([null, 0]),
  'mkdirat unlinkat mknodat': changingName([0, 1]),
  'link symlink': changingName([null, 1]),
  linkat: changingName([2, 3]),
  symlinkat: changingName([1, 2]),
  rename: renaming([null, 0], [null, 1]),
  'renameat renameat2': renaming([0, 1], [2, 3]),
};

export function touchFolderOf(disk: Disk, path: string): void {
  const folder = statusAt(dirname(path));
  if (folder !== undefined) disk.touch(folder.ino);
}

function changingName(index: PathIndex): Handler {
  return (thread) => {
    const path = pathOf(thread, index);
    if (machinePath(path) !== path) thread.answer(-ERROR.EACCES);
    else recordName(thread, path, null);
  };
}

function renaming(from: PathIndex, to: PathIndex): Handler {
  return (thread) =>
    thread.host.rules.apply(thread, () => recordName(thread, pathOf(thread, to), pathOf(thread, from)));
}

function recordName(thread: Thread, path: string, from: string | null): void {
  const { disk } = thread.host;
  const [target, source] = [withoutLinks(path, false), from === null ? null : withoutLinks(from, false)];
  if (disk?.names.has(target) !== true) return;
  const change = (): boolean => {
    if (thread.execute() < 0) return false;
    for (const name of source === null ? [target] : [target, source]) touchFolderOf(disk, name);
    return true;
  };
  const isExchange = thread.callName === 'renameat2' && (thread.int(4) & RENAME_EXCHANGE) !== 0;
  if (!isExchange || source === null) disk.names.record(target, source, change);
  else if (change()) disk.names.recordExchange(target, source);
}

function pathOf(thread: Thread, [folder, path]: PathIndex): string {
  return pathAt(thread.tid, folder === null ? AT_FDCWD : thread.int(folder), thread.argument(path));
}
