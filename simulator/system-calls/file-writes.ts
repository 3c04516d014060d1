/** Changes to files. On the disk of a node, each that succeeds is recorded, so that it can be lost. */

import { constants, readlinkSync, writeSync } from 'node:fs';
import { type Arguments, lengthOf, pathAt, spansOf, syscall } from '#simulator/tracer';
import {
  AT_FDCWD,
  ERRNO,
  FALLOC_FL_KEEP_SIZE,
  FALLOC_FL_PUNCH_HOLE,
  O_APPEND,
  O_DSYNC,
  RWF_APPEND,
  RWF_DSYNC,
  RWF_NOAPPEND,
  RWF_SYNC,
  SEEK_SET,
  SYS,
} from '#simulator/tracer/constants';
import type { Disk } from '../disk/disk.ts';
import { sectorBytes } from '../disk/file-content.ts';
import { statusAt } from '../disk/name-journal.ts';
import { isAppendOnly } from '../machine/sdk-output.ts';
import type { Descriptor } from '../processes/descriptor.ts';
import type { Thread } from '../processes/thread.ts';
import { type Handlers, handlers } from './handlers.ts';
import { isLogText } from './log-writes.ts';
import { diskOf, sync } from './syncs.ts';

export const fileWriteCalls: Handlers = handlers({
  pwritev2: (thread, args) =>
    thread.host.rules.apply(thread, () => {
      const file = thread.inspect(args.descriptor);
      if (file?.isStream === true) return thread.answer(-ERRNO.ENOSYS); // the C library then uses `writev`
      if (file?.isFile === true)
        writeFile(thread, file, {
          offset: args.offset === -1 ? null : args.offset,
          length: lengthOf(spansOf(thread.memory, args)),
        });
    }),
  ftruncate: (thread, { descriptor, size }) => {
    const file = thread.inspect(descriptor);
    if (file?.isFile !== true || size < 0) return;
    const disk = diskOf(thread, file);
    if (disk) thread.world.trace.addEffect(thread.host, 'truncation', size);
    if (disk) disk.truncate(file, size, () => thread.execute());
    else if (isAppendOnly(readlinkSync(`/proc/self/fd/${file.copy}`))) thread.answer(0);
  },
  truncate: (thread, { nameAt, size }) => {
    const path = thread.host.root.outside(pathAt(thread.tid, AT_FDCWD, nameAt), true);
    const { disk } = thread.host;
    const file = statusAt(path);
    if (isAppendOnly(path) && size < (file?.size ?? 0)) thread.answer(0);
    else if (file?.isFile() === true && file.dev === disk?.device && size >= 0)
      disk.truncate({ inode: file.ino, path }, size, () => thread.execute());
  },
  fallocate: allocate,
  copy_file_range: copyRange,
});

/** A write of `length` bytes to a regular file. `offset` null: at the position of the descriptor. */
export function writeFile(
  thread: Thread,
  file: Descriptor,
  { offset, length }: Readonly<{ offset: number | null; length: number }>,
): void {
  thread.host.log.noteWrite(file);
  if (thread.host.log.isOutput(file)) thread.world.crashStacks.atLogWrite(thread, length);
  thread.host.uses.noteWrite(file);
  thread.world.inspector?.atWrite(thread, file, length);
  const disk = diskOf(thread, file);
  // Off the disk, the kernel runs the call unseen. The length of a `sendfile` is only a limit.
  if (disk === null && !thread.host.log.isOutput(file) && thread.callName !== 'sendfile')
    thread.host.costs.bytesWritten += Math.max(0, length);
  if (disk === null) return thread.host.touch(file.device, file.inode);
  const flags = flagsOfWrite(file, thread.args.writeFlags);
  if (!isWritable(flags) || length <= 0 || (offset ?? 0) < 0) return;
  const from = (flags & O_APPEND) === 0 ? (offset ?? file.offset) : file.size;
  const isAligned = from % sectorBytes === 0 && length % sectorBytes === 0;
  const isDirect = (flags & constants.O_DIRECT) !== 0;
  if (isDirect && !isAligned) return thread.answer(-ERRNO.EINVAL);
  // A direct write fails as a whole, and the probe of the controller leaves the last blocks to the node.
  const mayBeShort = !isDirect && !thread.process.isController;
  const { error, room, isShort } = admitWrite(disk, file, { from, length, mayBeShort });
  if (error !== 0) return thread.answer(-error);
  const isData = thread.world.request.tracesEffects === true && !isLogText(thread);
  const run = (): number =>
    isShort ? writePart(thread, file, { from, room, moves: offset === null }) : thread.execute();
  const written = disk.unsynced(file).write({ from, to: from + length }, run);
  if (written <= 0) return;
  thread.host.costs.bytesWritten += written;
  if (isData) thread.world.trace.addEffect(thread.host, 'write', written, () => writtenBytes(thread));
  disk.touch(file.inode);
  if ((flags & O_DSYNC) === 0) return;
  const parts = [{ inode: file.inode, range: { from, to: from + written } }];
  sync(thread, disk, { parts, isDataOnly: (flags & constants.O_SYNC) !== constants.O_SYNC }, { result: written, file });
}

/** No argument shortens a call with several buffers, so the supervisor makes that write. `moves`: it changes the position of the descriptor. */
function writePart(
  thread: Thread,
  { copy }: Descriptor,
  { from, room, moves }: Readonly<{ from: number; room: number; moves: boolean }>,
): number {
  if (thread.args.spansAt === undefined) return thread.execute({ size: room });
  const written = writeSync(copy, writtenBytes(thread), 0, room, from);
  if (moves) syscall(SYS.lseek, copy, from + written, SEEK_SET);
  thread.answer(written);
  return written;
}

/** Those of a copy from another file are not known. */
function writtenBytes({ callName, memory, args }: Thread): Buffer {
  const spans = callName.includes('write') ? spansOf(memory, args) : [];
  return Buffer.concat(spans.map(({ address, length }) => memory.read(address, length)));
}

/** How a disk meets a write. `error` 0: it takes all of it, or with `isShort` only `room` bytes. */
export function admitWrite(
  disk: Disk,
  file: Descriptor,
  { from, length, mayBeShort }: Readonly<{ from: number; length: number; mayBeShort: boolean }>,
): Readonly<{ error: number; room: number; isShort: boolean }> {
  const range = { from, to: from + length };
  const room = disk.trouble !== 'full' ? length : mayBeShort ? disk.takeRoom(file, range) : disk.roomIn(file, range);
  const isShort = room > 0 && room < length && mayBeShort;
  return { error: disk.errorOf(room < length && !isShort), room, isShort };
}

/** Whether the kernel copies between two file systems depends on its version. Here it never does. */
function copyRange(
  thread: Thread,
  { source, sourceOffsetAt, descriptor, offsetAt, size }: Arguments<'copy_file_range'>,
): void {
  const from = thread.inspect(source);
  const to = thread.inspect(descriptor);
  if (from?.isFile !== true || to?.isFile !== true) return;
  const { memory, host } = thread;
  if (from.device !== to.device || to.device !== host.disk?.device) return thread.answer(-ERRNO.EXDEV);
  const left = from.size - (sourceOffsetAt === 0 ? from.offset : memory.readWord(sourceOffsetAt));
  writeFile(thread, to, {
    offset: offsetAt === 0 ? null : memory.readWord(offsetAt),
    length: size < 0 ? left : Math.min(size, left),
  });
}

/** The flags of the descriptor, with those that `pwritev2` gives for one write. */
function flagsOfWrite({ flags }: Descriptor, own = 0): number {
  const given = (flag: number, meaning: number): number => ((own & flag) === 0 ? 0 : meaning);
  const added = given(RWF_DSYNC, O_DSYNC) | given(RWF_SYNC, constants.O_SYNC) | given(RWF_APPEND, O_APPEND);
  return (flags | added) & ~given(RWF_NOAPPEND, O_APPEND);
}

/** The kernel refuses wrong arguments, and the modes that not every file system has. */
function allocate(thread: Thread, { descriptor, mode, offset: from, size: length }: Arguments<'fallocate'>): void {
  const file = thread.inspect(descriptor);
  const disk = file?.isFile === true && isWritable(file.flags) ? diskOf(thread, file) : null;
  if (file === null || disk === null) return;
  const isPunch = mode === (FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE);
  if (from < 0 || length <= 0 || (!isPunch && (mode & ~FALLOC_FL_KEEP_SIZE) !== 0)) return;
  const range = { from, to: from + length };
  const error = disk.errorOf(!isPunch && disk.trouble === 'full' && disk.roomIn(file, range) < length);
  if (error !== 0) return thread.answer(-error);
  if (isPunch) {
    if (disk.unsynced(file).punch(range, () => thread.execute()) < 0) return;
    disk.reserved.remove(file.inode, range);
    return disk.touch(file.inode);
  }
  if (mode === FALLOC_FL_KEEP_SIZE || range.to <= file.size) thread.answer(0);
  else if (disk.truncate(file, range.to, () => thread.execute({ size: range.to }, SYS.ftruncate)) < 0) return;
  disk.reserved.add(file.inode, range);
}

function isWritable(flags: number): boolean {
  return (flags & (constants.O_WRONLY | constants.O_RDWR)) !== 0;
}
