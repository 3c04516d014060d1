/** Files that are mapped with `MAP_SHARED`. */
import { readFileSync } from 'node:fs';
import { MAP_ANONYMOUS, PROT_WRITE } from '#simulator/tracer/constants';
import type { Disk, DiskFile } from '../disk/disk.ts';
import type { Range } from '../disk/file-content.ts';
import { statusAt } from '../disk/name-journal.ts';
import type { Host } from '../machine/host.ts';
import type { Process } from '../processes/process.ts';
import type { Thread } from '../processes/thread.ts';
import { type Handlers, handlers } from './handlers.ts';

/** `device` is as in `stat`. */
export type SharedPart = Readonly<{ device: number; inode: number; range: Range; path: string }>;

/** The hosts that have mapped a file of their disk for reading. Only there can `mprotect` make one writable. */
const readingHosts = new WeakSet<Host>();
const mappers = new WeakSet<Process>();

/** The disk has to know a file before a program can write to it without a call. */
export const mappingCalls: Handlers = handlers({
  mmap: (thread, { protection, flags, descriptor }) => {
    const { host } = thread;
    const file = (flags & MAP_ANONYMOUS) === 0 ? thread.inspect(descriptor) : null;
    if (file?.isFile !== true) return;
    host.uses.noteRead(file);
    if ((protection & PROT_WRITE) !== 0) host.uses.noteWrite(file, true);
    if (file.device !== host.disk?.device) return;
    if ((protection & PROT_WRITE) === 0) readingHosts.add(host);
    else watch(thread, host.disk, file);
  },
  mprotect: (thread, { memoryAt, size }) => {
    const { disk, root } = thread.host;
    if (!readingHosts.has(thread.host)) return;
    for (const { device, inode, path: inside } of sharedParts(thread, memoryAt, size)) {
      const path = root.outside(inside, false);
      if (device === disk?.device && statusAt(path)?.ino === inode) watch(thread, disk, { inode, path });
    }
  },
});

/** The parts of files that this memory shows. */
export function sharedParts({ tid }: Thread, address: number, length: number): readonly SharedPart[] {
  const maps = readFileSync(`/proc/${tid}/maps`, 'utf8');
  return [...maps.matchAll(/^(\w+)-(\w+) ...s (\w+) (\w+):(\w+) (\d+) *(.*)/gm)].flatMap(([, ...fields]) => {
    const [start = 0, end = 0, offset = 0, major = 0, minor = 0] = fields.map((field) => Number.parseInt(field, 16));
    const from = Math.max(start, address);
    const to = Math.min(end, address + length);
    if (from >= to) return [];
    const device = (minor & 0xff) + major * 0x100 + (minor >> 8) * 0x100000;
    const range = { from: offset + from - start, to: offset + to - start };
    return [{ device, inode: Number(fields[5]), range, path: fields[6] ?? '' }];
  });
}

function watch({ process }: Thread, disk: Disk, file: DiskFile): void {
  disk.unsynced(file).map();
  unmapAfter(process);
}

/** Children inherit mappings, so they last until the host has no process. */
function unmapAfter(process: Process): void {
  if (mappers.has(process)) return;
  mappers.add(process);
  process.cleanUps.add(() => {
    const other = [...process.host.processes.values()].find((one) => one !== process);
    if (other === undefined) process.host.disk?.cache.unmapAll();
    else unmapAfter(other);
  });
}
