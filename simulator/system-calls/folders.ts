/** Listing folders, and asking about file systems. The real answers depend on the file system, the kernel and the age of the files. */
import { statSync } from 'node:fs';
import { crc32 } from 'node:zlib';
import { type Arguments, callNumber, NativeBuffer, syscall } from '#simulator/tracer';
import { CALL, ERROR } from '../linux.ts';
import type { Host } from '../machine/host.ts';
import type { Descriptor } from '../processes/descriptor.ts';
import type { Thread } from '../processes/thread.ts';
import { type Handlers, handlers } from './handlers.ts';

/** `place` orders the entries, and is the position in the folder. As on ext4 it is a hash, so it stays when other entries go. */
type Entry = Readonly<{ place: number; inode: number; type: number; name: Buffer }>;

const dirent = { inode: 0, next: 8, size: 16, type: 18, name: 19 } as const;
const [getdents64, SEEK_SET] = [callNumber('getdents64'), 0];
const endPlace = 2 ** 30 + 2;
const proc = statSync('/proc');
const chunk = new NativeBuffer(65_536);
/** The folder that each thread is reading, so that a large one is not listed again for each call. */
const listings = new WeakMap<Thread, Readonly<{ id: string; entries: readonly Entry[] }>>();

const statfs = { type: 0, id: 56, flags: 80 } as const;
const MAGIC = { EXT4: 0xef53, TMPFS: 0x1021994, PROC: 0x9fa0, SYSFS: 0x62656572, PIPE: 0x50495045, SOCKET: 0x534f434b };
const ST_VALID = 0x20;
const [blocks, inodes] = [2 ** 22, 2 ** 20];

export const folderCalls: Handlers = handlers({
  'getdents getdents64': listFolder,
  'statfs fstatfs': (thread, { resultAt }) => {
    const { memory } = thread;
    if (thread.execute() < 0) return;
    const real = memory.readWord(resultAt + statfs.type);
    const type = Object.values(MAGIC).includes(real) ? real : MAGIC.EXT4;
    // The disk of a node is a tmpfs of this size, whose free space repeats.
    if (real !== MAGIC.TMPFS || memory.readWord(resultAt + 16) !== blocks)
      memory.writeWords(resultAt, type, 4096, blocks, blocks / 2, blocks / 2, inodes, inodes / 2);
    memory.writeWords(resultAt + statfs.id, 0, 255, 4096, ST_VALID);
  },
});

function listFolder(thread: Thread, { descriptor, bufferAt, size }: Arguments<'getdents64'>): void {
  const folder = thread.inspect(descriptor);
  const from = folder?.offset ?? -1;
  if (folder === null || from < 0 || folder.isFile) return;
  if (from === endPlace) return thread.answer(0);
  const id = `${folder.device} ${folder.inode}`;
  const known = from > 0 ? listings.get(thread) : undefined;
  const entries = known?.id === id ? known.entries : entriesFor(thread.host, folder);
  if (typeof entries === 'number') return thread.answer(entries);
  listings.set(thread, { id, entries });
  const records: Buffer[] = [];
  // Entries with the same place go out together.
  let [bytes, whole, next] = [0, 0, from];
  for (const [index, entry] of entries.entries()) {
    if (entry.place < from) continue;
    const after = entries[index + 1]?.place ?? endPlace;
    const record = recordOf(entry, after, thread.registers.call === getdents64);
    bytes += record.length;
    if (bytes > size) break;
    records.push(record);
    if (after !== entry.place) [whole, next] = [bytes, after];
  }
  syscall(CALL.lseek, folder.copy, next, SEEK_SET);
  thread.memory.write(bufferAt, Buffer.concat(records, whole));
  thread.answer(whole === 0 && bytes > 0 ? -ERROR.EINVAL : whole);
}

/** /proc lists only the processes of the host. */
function entriesFor({ disk, processes }: Host, folder: Descriptor): readonly Entry[] | number {
  const entries = entriesOf(folder, folder.device === disk?.device);
  if (typeof entries === 'number' || folder.device !== proc.dev || folder.inode !== proc.ino) return entries;
  return entries.filter(
    ({ name }) => /^(?:\.\.?|self)$/.test(name.toString()) || processes.has(Number(name.toString())),
  );
}

/** In their order; or a negated error number. Outside the disk, the inode numbers are not those of `stat`, as on an overlay. */
function entriesOf({ copy }: Descriptor, isOnDisk: boolean): readonly Entry[] | number {
  const entries: Entry[] = [];
  syscall(CALL.lseek, copy, 0, SEEK_SET);
  for (;;) {
    const count = syscall(getdents64, copy, chunk.address, chunk.bytes.length);
    if (count < 0) return count;
    if (count === 0) return entries.sort((one, other) => one.place - other.place || one.name.compare(other.name));
    for (let at = 0; at < count; at += chunk.view.getUint16(at + dirent.size, true)) {
      const name = Buffer.from(chunk.bytes.subarray(at + dirent.name, chunk.bytes.indexOf(0, at + dirent.name)));
      const isDots = name.length <= 2 && name.every((byte) => byte === 0x2e);
      const place = isDots ? name.length - 1 : 2 + (crc32(name) >>> 2);
      const inode = isOnDisk ? chunk.word(at + dirent.inode) : place + 1;
      entries.push({ place, inode, type: chunk.view.getUint8(at + dirent.type), name });
    }
  }
}

/** The older call has the type at the end. */
function recordOf({ inode, type, name }: Entry, next: number, is64: boolean): Buffer {
  const record = Buffer.alloc(8 * Math.ceil((dirent.name + name.length + 1) / 8));
  record.writeUIntLE(inode, dirent.inode, 6);
  record.writeUInt32LE(next, dirent.next);
  record.writeUInt16LE(record.length, dirent.size);
  record.writeUInt8(type, is64 ? dirent.type : record.length - 1);
  name.copy(record, is64 ? dirent.name : dirent.type);
  return record;
}
