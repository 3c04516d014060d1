/** Listing folders, and asking about file systems. The real answers depend on the file system, the kernel and the age of the files. */
import { statSync } from 'node:fs';
import { crc32 } from 'node:zlib';
import { type Arguments, callNumber, NativeBuffer, pathAt, syscall } from '#simulator/tracer';
import {
  ERRNO,
  EXT4_SUPER_MAGIC,
  PIPEFS_MAGIC,
  PROC_SUPER_MAGIC,
  SEEK_SET,
  SOCKFS_MAGIC,
  SYS,
  SYSFS_MAGIC,
  TMPFS_MAGIC,
} from '#simulator/tracer/constants';
import { dirent64, statfs } from '#simulator/tracer/structures';
import { listedNames } from '../machine/listed-names.ts';
import type { Descriptor } from '../processes/descriptor.ts';
import type { Thread } from '../processes/thread.ts';
import { type Handlers, handlers } from './handlers.ts';

/** `place` orders the entries, and is the position in the folder. As on ext4 it is a hash, so it stays when other entries go. */
type Entry = Readonly<{ place: number; inode: number; type: number; name: Buffer }>;

const getdents64 = callNumber('getdents64');
const endPlace = 2 ** 30 + 2;
const proc = statSync('/proc');
const chunk = new NativeBuffer(65_536);
/** The folder that each thread is reading, so that a large one is not listed again for each call. */
const listings = new WeakMap<Thread, Readonly<{ id: string; entries: readonly Entry[] }>>();

const shownTypes: readonly number[] = [
  EXT4_SUPER_MAGIC,
  TMPFS_MAGIC,
  PROC_SUPER_MAGIC,
  SYSFS_MAGIC,
  PIPEFS_MAGIC,
  SOCKFS_MAGIC,
];
/** Only the kernel's inner headers have it. */
const ST_VALID = 0x20;
const blocks = 2 ** 22;
const inodes = 2 ** 20;

export const folderCalls: Handlers = handlers({
  getdents: (thread, args) => listFolder(thread, args, false),
  getdents64: (thread, args) => listFolder(thread, args, true),
  'statfs fstatfs': (thread, { resultAt }) => {
    const { memory } = thread;
    if (thread.execute() < 0) return;
    const real = memory.read(resultAt, statfs.sizeof);
    const type = statfs.f_type.get(real);
    const fixed = statfs.encode({
      f_type: shownTypes.includes(type) ? type : EXT4_SUPER_MAGIC,
      f_bsize: 4096,
      f_blocks: blocks,
      f_bfree: blocks / 2,
      f_bavail: blocks / 2,
      f_files: inodes,
      f_ffree: inodes / 2,
      f_namelen: 255,
      f_frsize: 4096,
      f_flags: ST_VALID,
    });
    // The disk of a node is a tmpfs of this size, whose free space repeats.
    if (type === TMPFS_MAGIC && statfs.f_blocks.get(real) === blocks) real.copy(fixed, 0, 0, statfs.f_fsid.offset);
    memory.write(resultAt, fixed);
  },
});

function listFolder(thread: Thread, { descriptor, bufferAt, size }: Arguments<'getdents64'>, is64: boolean): void {
  const folder = thread.inspect(descriptor);
  const from = folder?.offset ?? -1;
  if (folder === null || from < 0 || folder.isFile) return;
  if (from === endPlace) return thread.answer(0);
  const id = `${folder.device} ${folder.inode}`;
  const known = from > 0 ? listings.get(thread) : undefined;
  const entries = known?.id === id ? known.entries : entriesFor(thread, descriptor, folder);
  if (typeof entries === 'number') return thread.answer(entries);
  listings.set(thread, { id, entries });
  const records: Buffer[] = [];
  // Entries with the same place go out together.
  let bytes = 0;
  let whole = 0;
  let next = from;
  for (const [index, entry] of entries.entries()) {
    if (entry.place < from) continue;
    const after = entries[index + 1]?.place ?? endPlace;
    const record = recordOf(entry, after, is64);
    bytes += record.length;
    if (bytes > size) break;
    records.push(record);
    if (after !== entry.place) [whole, next] = [bytes, after];
  }
  syscall(SYS.lseek, folder.copy, next, SEEK_SET);
  thread.memory.write(bufferAt, Buffer.concat(records, whole));
  thread.answer(whole === 0 && bytes > 0 ? -ERRNO.EINVAL : whole);
}

/** /proc lists only the processes of the host. */
function entriesFor({ tid, host }: Thread, descriptor: number, folder: Descriptor): readonly Entry[] | number {
  const { disk, processes, pidNamespace } = host;
  const isOnDisk = folder.device === disk?.device;
  const entries = entriesOf(folder, isOnDisk);
  if (typeof entries === 'number' || isOnDisk) return entries;
  if (folder.device !== (pidNamespace?.procDevice ?? proc.dev))
    return listedNames(host, pathAt(tid, descriptor, 0), entries);
  if (folder.inode !== proc.ino) return entries;
  const isOwn = (id: number): boolean => (pidNamespace === null ? processes.has(id) : id > 0);
  return entries.filter(({ name }) => /^(?:\.\.?|self)$/.test(name.toString()) || isOwn(Number(name.toString())));
}

/** In their order; or a negated error number. Outside the disk, the inode numbers are not those of `stat`, as on an overlay. */
function entriesOf({ copy }: Descriptor, isOnDisk: boolean): readonly Entry[] | number {
  const entries: Entry[] = [];
  syscall(SYS.lseek, copy, 0, SEEK_SET);
  for (;;) {
    const count = syscall(getdents64, copy, chunk.address, chunk.bytes.length);
    if (count < 0) return count;
    if (count === 0) return entries.sort((one, other) => one.place - other.place || one.name.compare(other.name));
    for (let at = 0; at < count; at += dirent64.d_reclen.get(chunk.bytes, at)) {
      const name = Buffer.from(
        chunk.bytes.subarray(at + dirent64.d_name.offset, chunk.bytes.indexOf(0, at + dirent64.d_name.offset)),
      );
      const isDots = name.length <= 2 && name.every((byte) => byte === 0x2e);
      const place = isDots ? name.length - 1 : 2 + (crc32(name) >>> 2);
      const inode = isOnDisk ? dirent64.d_ino.get(chunk.bytes, at) : place + 1;
      entries.push({ place, inode, type: dirent64.d_type.get(chunk.bytes, at), name });
    }
  }
}

/** The older call has the type at the end. */
function recordOf({ inode, type, name }: Entry, next: number, is64: boolean): Buffer {
  const record = Buffer.alloc(8 * Math.ceil((dirent64.d_name.offset + name.length + 1) / 8));
  dirent64.d_ino.set(record, inode);
  dirent64.d_off.set(record, next);
  dirent64.d_reclen.set(record, record.length);
  record.writeUInt8(type, is64 ? dirent64.d_type.offset : record.length - 1);
  name.copy(record, is64 ? dirent64.d_name.offset : dirent64.d_type.offset);
  return record;
}
