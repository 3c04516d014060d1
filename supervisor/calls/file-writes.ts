/** Changes to files and names, and syncs. On the disk of a node, each is recorded before it happens, so that it can be lost. */
import { readlinkSync } from 'node:fs';
import { type ArgumentIndex, AT_FDCWD, pathAt } from '#tracer';
import type { Descriptor } from '../descriptor.ts';
import type { Disk } from '../disk/disk.ts';
import { statusAt, withoutLinks } from '../disk/name-journal.ts';
import { CALL, ERROR, FLAG } from '../linux.ts';
import { machinePath } from '../machine-files.ts';
import { nodePlaces } from '../places.ts';
import type { Thread } from '../thread.ts';
import { answering, type Handler, type Handlers } from './handlers.ts';
import { sharedPlaceAt } from './shared-memory.ts';

const MS_SYNC = 4;
const FALLOC_FL_KEEP_SIZE = 1;
const RENAME_EXCHANGE = 2;

/** Where a path is among the arguments of a call: the index of its folder's descriptor, if there is one, and its own. */
type PathIndex = readonly [folder: ArgumentIndex | null, path: ArgumentIndex];

export const fileWriteCalls: Handlers = {
  'fsync fdatasync': (thread) =>
    thread.host.rules.apply(thread, () => {
      const file = thread.inspect(thread.int(0));
      if (file === null || file.isStream) return;
      const disk = diskOf(thread, file.device) ?? probedDisk(thread, file);
      if (disk === null) thread.answer(0);
      else sync(thread, disk, file.inode, 0);
    }),
  'sync syncfs': (thread) => (thread.host.disk === null ? thread.answer(0) : sync(thread, thread.host.disk, null, 0)),
  // The supervisor does not see writes through a mapping, so they are never lost. But a size or a name may be.
  msync: (thread) => {
    const place = (thread.int(2) & MS_SYNC) === 0 ? null : sharedPlaceAt(thread, thread.argument(0));
    const disk = place === null ? null : diskOf(thread, place.device);
    if (place !== null && disk !== null) sync(thread, disk, place.inode, 0);
  },
  sync_file_range: answering(0), // it promises nothing
  ftruncate: (thread) => {
    const file = thread.inspect(thread.int(0));
    if (file?.isFile === true) diskOf(thread, file.device)?.changing(file).beforeTruncate(thread.argument(1));
  },
  truncate: (thread) => {
    const path = withoutLinks(pathOf(thread, [null, 0]), true);
    const file = statusAt(path);
    if (file?.isFile() === true)
      diskOf(thread, file.dev)?.changing({ inode: file.ino, path }).beforeTruncate(thread.argument(1));
  },
  fallocate: (thread) => {
    const file = thread.inspect(thread.int(0));
    const disk = file?.isFile === true ? diskOf(thread, file.device) : null;
    if (file === null || disk === null) return;
    const [mode, offset, length] = [thread.int(1), thread.argument(2), thread.argument(3)];
    const error = disk.errorOf(true);
    if (error !== 0) return thread.answer(-error);
    // Space is not reserved, because it would take memory.
    if (mode === FALLOC_FL_KEEP_SIZE) return thread.answer(0);
    disk.changing(file).beforeWrite(offset, mode === 0 ? 0 : length);
    if (mode === 0) thread.execute({ call: CALL.ftruncate, 1: Math.max(file.size, offset + length) });
  },
  'mkdir rmdir unlink mknod': changingName([null, 0]),
  'mkdirat unlinkat mknodat': changingName([0, 1]),
  'link symlink': changingName([null, 1]),
  linkat: changingName([2, 3]),
  symlinkat: changingName([1, 2]),
  rename: renaming([null, 0], [null, 1]),
  'renameat renameat2': renaming([0, 1], [2, 3]),
};

/** A write of `length` bytes to a regular file. `offset` null: at the position of the descriptor. */
export function writeFile(thread: Thread, file: Descriptor, offset: number | null, length: number): void {
  thread.host.log.noteWrite(file);
  const disk = diskOf(thread, file.device) ?? probedDisk(thread, file);
  if (disk === null) return;
  const { flags, size } = file;
  const at = (flags & FLAG.APPEND) === 0 ? (offset ?? file.offset) : size;
  const error = disk.errorOf(at + length > size);
  if (error !== 0) return thread.answer(-error);
  disk.changing(file).beforeWrite(at, length);
  if ((flags & FLAG.DSYNC) !== 0) sync(thread, disk, file.inode, thread.execute());
}

function sync(thread: Thread, disk: Disk, inode: number | null, result: number): void {
  thread.waitUntil({
    deadline: thread.host.clock.after(disk.drawSyncNs()),
    onTimeout: () => {
      const error = disk.errorOf(false);
      if (error === 0) disk.sync(inode);
      thread.answer(error === 0 ? result : -error);
    },
  });
}

function changingName(index: PathIndex): Handler {
  return (thread) => {
    const path = pathOf(thread, index);
    if (machinePath(path) !== path) thread.answer(-ERROR.EACCES);
    else recordName(thread, path, null);
  };
}

function renaming(from: PathIndex, to: PathIndex): Handler {
  return (thread) => {
    if (thread.callName === 'renameat2' && (thread.int(4) & RENAME_EXCHANGE) !== 0) return thread.answer(-ERROR.EINVAL);
    thread.host.rules.apply(thread, () => recordName(thread, pathOf(thread, to), pathOf(thread, from)));
  };
}

function recordName(thread: Thread, path: string, from: string | null): void {
  const names = thread.host.disk?.names;
  const [target, source] = [withoutLinks(path, false), from === null ? null : withoutLinks(from, false)];
  if (names?.has(target) === true) names.record(target, source, () => thread.execute() >= 0);
}

function pathOf(thread: Thread, [folder, path]: PathIndex): string {
  return pathAt(thread.tid, folder === null ? AT_FDCWD : thread.int(folder), thread.argument(path));
}

function diskOf({ host: { disk } }: Thread, device: number): Disk | null {
  return disk?.device === device ? disk : null;
}

/** The controller proves a fault by writing and syncing a file of its own, which is handled like those of the node. */
function probedDisk({ process, world }: Thread, { device, copy }: Descriptor): Disk | null {
  const node = process.isController ? world.nodes.find(({ disk }) => disk?.device === device) : undefined;
  const isProbe = node !== undefined && readlinkSync(`/proc/self/fd/${copy}`) === nodePlaces(node.name).diskProbe;
  return isProbe ? node.disk : null;
}
