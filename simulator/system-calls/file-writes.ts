/** Changes to files. On the disk of a node, each that succeeds is recorded, so that it can be lost. */
import { constants, readlinkSync } from 'node:fs';
import { type Arguments, AT_FDCWD, lengthOf, pathAt, spansOf } from '#simulator/tracer';
import { sectorBytes } from '../disk/file-content.ts';
import { statusAt } from '../disk/name-journal.ts';
import { CALL, ERROR, FLAG } from '../linux.ts';
import { isAppendOnly } from '../machine/sdk-output.ts';
import type { Descriptor } from '../processes/descriptor.ts';
import type { Thread } from '../processes/thread.ts';
import { type Handlers, handlers } from './handlers.ts';
import { diskOf, sync } from './syncs.ts';

const FALLOCATE = { KEEP_SIZE: 1, PUNCH_HOLE: 2 } as const;
const RWF = { DSYNC: 2, SYNC: 4, APPEND: 0x10, NO_APPEND: 0x20 } as const;

export const fileWriteCalls: Handlers = handlers({
  pwritev2: (thread, args) =>
    thread.host.rules.apply(thread, () => {
      const file = thread.inspect(args.descriptor);
      if (file?.isStream === true) return thread.answer(-ERROR.ENOSYS); // the C library then uses `writev`
      if (file?.isFile === true)
        writeFile(thread, file, args.offset === -1 ? null : args.offset, lengthOf(spansOf(thread.memory, args)));
    }),
  ftruncate: (thread, { descriptor, size }) => {
    const file = thread.inspect(descriptor);
    if (file?.isFile !== true || size < 0) return;
    const disk = diskOf(thread, file);
    if (disk) disk.truncate(file, size, () => thread.execute());
    else if (isAppendOnly(readlinkSync(`/proc/self/fd/${file.copy}`))) thread.answer(0);
  },
  truncate: (thread, { nameAt, size }) => {
    const path = thread.host.root.outside(pathAt(thread.tid, AT_FDCWD, nameAt), true);
    const [{ disk }, file] = [thread.host, statusAt(path)];
    if (isAppendOnly(path) && size < (file?.size ?? 0)) thread.answer(0);
    else if (file?.isFile() === true && file.dev === disk?.device && size >= 0)
      disk.truncate({ inode: file.ino, path }, size, () => thread.execute());
  },
  fallocate: allocate,
  copy_file_range: copyRange,
});

/** A write of `length` bytes to a regular file. `offset` null: at the position of the descriptor. */
export function writeFile(thread: Thread, file: Descriptor, offset: number | null, length: number): void {
  thread.host.log.noteWrite(file);
  thread.host.uses.noteWrite(file);
  thread.world.inspector?.atWrite(thread, file, length);
  const disk = diskOf(thread, file);
  if (disk === null) return thread.host.touch(file.device, file.inode);
  const flags = flagsOfWrite(file, thread.args.writeFlags);
  if (!isWritable(flags) || length <= 0 || (offset ?? 0) < 0) return;
  const from = (flags & FLAG.APPEND) === 0 ? (offset ?? file.offset) : file.size;
  const isAligned = from % sectorBytes === 0 && length % sectorBytes === 0;
  if ((flags & constants.O_DIRECT) !== 0 && !isAligned) return thread.answer(-ERROR.EINVAL);
  const room = disk.trouble === 'full' ? disk.roomIn(file, { from, to: from + length }) : length;
  const isShort = room > 0 && room < length && ['write', 'pwrite64'].includes(thread.callName);
  const error = disk.errorOf(room < length && !isShort);
  if (error !== 0) return thread.answer(-error);
  const run = (): number => thread.execute(isShort ? { size: room } : undefined);
  const written = disk.unsynced(file).write({ from, to: from + length }, run);
  if (written <= 0) return;
  disk.touch(file.inode);
  if ((flags & FLAG.DSYNC) === 0) return;
  const parts = [{ inode: file.inode, range: { from, to: from + written } }];
  sync(thread, disk, { parts, isDataOnly: (flags & constants.O_SYNC) !== constants.O_SYNC }, written);
}

/** Whether the kernel copies between two file systems depends on its version. Here it never does. */
function copyRange(
  thread: Thread,
  { source, sourceOffsetAt, descriptor, offsetAt, size }: Arguments<'copy_file_range'>,
): void {
  const [from, to] = [thread.inspect(source), thread.inspect(descriptor)];
  if (from?.isFile !== true || to?.isFile !== true) return;
  const { memory, host } = thread;
  if (from.device !== to.device || to.device !== host.disk?.device) return thread.answer(-ERROR.EXDEV);
  const left = from.size - (sourceOffsetAt === 0 ? from.offset : memory.readWord(sourceOffsetAt));
  writeFile(thread, to, offsetAt === 0 ? null : memory.readWord(offsetAt), size < 0 ? left : Math.min(size, left));
}

/** The flags of the descriptor, with those that `pwritev2` gives for one write. */
function flagsOfWrite({ flags }: Descriptor, own = 0): number {
  const given = (flag: number, meaning: number): number => ((own & flag) === 0 ? 0 : meaning);
  const added = given(RWF.DSYNC, FLAG.DSYNC) | given(RWF.SYNC, constants.O_SYNC) | given(RWF.APPEND, FLAG.APPEND);
  return (flags | added) & ~given(RWF.NO_APPEND, FLAG.APPEND);
}

/** The kernel refuses wrong arguments, and the modes that not every file system has. */
function allocate(thread: Thread, { descriptor, mode, offset: from, size: length }: Arguments<'fallocate'>): void {
  const file = thread.inspect(descriptor);
  const disk = file?.isFile === true && isWritable(file.flags) ? diskOf(thread, file) : null;
  if (file === null || disk === null) return;
  const isPunch = mode === (FALLOCATE.PUNCH_HOLE | FALLOCATE.KEEP_SIZE);
  if (from < 0 || length <= 0 || (!isPunch && (mode & ~FALLOCATE.KEEP_SIZE) !== 0)) return;
  const range = { from, to: from + length };
  const error = disk.errorOf(!isPunch && disk.trouble === 'full' && disk.roomIn(file, range) < length);
  if (error !== 0) return thread.answer(-error);
  if (isPunch) {
    if (disk.unsynced(file).punch(range, () => thread.execute()) < 0) return;
    disk.reserved.remove(file.inode, range);
    return disk.touch(file.inode);
  }
  if (mode === FALLOCATE.KEEP_SIZE || range.to <= file.size) thread.answer(0);
  else if (disk.truncate(file, range.to, () => thread.execute({ size: range.to }, CALL.ftruncate)) < 0) return;
  disk.reserved.add(file.inode, range);
}

function isWritable(flags: number): boolean {
  return (flags & (constants.O_WRONLY | constants.O_RDWR)) !== 0;
}
