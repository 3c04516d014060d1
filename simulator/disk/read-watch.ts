import { closeSync, openSync, readFileSync, readSync, statSync } from 'node:fs';
import { callNumbers, type Filter, lengthOf, spansOf } from '#simulator/tracer';
import type { Host } from '../machine/host.ts';
import type { Thread } from '../processes/thread.ts';
import { pageBytes } from './file-content.ts';

type Watched = Readonly<{ device: number; inode: number; at: number }>;

/** The calls that stop only the programs of a node with a watched byte. */
export const watchedCalls = 'pread64 preadv munmap';

/** Notes whether a node reads certain bytes of its files, with a system call or through a mapping. Each byte has a number. */
export class ReadWatch {
  readonly #host: Host;
  readonly #unread = new Map<number, Watched>();
  #count = 0;

  constructor(host: Host) {
    this.#host = host;
  }

  /** Call it while the node is down. Returns the number of the byte. */
  watch(path: string, at: number): number {
    const { dev: device, ino: inode } = statSync(path);
    this.#unread.set(this.#count, { device, inode, at });
    return this.#count++;
  }

  wasRead(number: number): boolean {
    for (const { threads } of this.#host.processes.values())
      for (const { tid } of [...threads].slice(0, 1)) this.#noteMappings(tid);
    return !this.#unread.has(number);
  }

  /** The filter for the next start of the node. */
  filter(usual: Filter): Filter {
    const { failsReads = false } = this.#host.world.request;
    if ((this.#unread.size === 0 && !failsReads) || !('untraced' in usual)) return usual;
    const traced = callNumbers(this.#unread.size === 0 ? 'pread64 preadv' : watchedCalls);
    return { ...usual, untraced: usual.untraced.filter((call) => !traced.includes(call)) };
  }

  /** Call it before each system call. */
  note(thread: Thread): void {
    if (this.#unread.size === 0) return;
    const { callName, memory, args } = thread;
    if (callName === 'munmap' || callName === 'exit_group') return this.#noteMappings(thread.tid);
    if (!/^p?read(?:v2?|64)?$/.test(callName)) return;
    const file = thread.inspect(args.descriptor ?? -1);
    if (file?.isFile !== true) return;
    const from = args.offset === undefined || args.offset === -1 ? file.offset : args.offset;
    const to = from + lengthOf(spansOf(memory, args));
    this.#mark(({ device, inode, at }) => device === file.device && inode === file.inode && from <= at && at < to);
  }

  /** A mapped page is present once the program has touched it, or one near it. */
  #noteMappings(tid: number): void {
    if (this.#unread.size === 0) return;
    const maps = readFileSync(`/proc/${tid}/maps`, 'latin1');
    for (const [, ...fields] of maps.matchAll(/^(\w+)-(\w+) \S+ (\w+) (\w+):(\w+) ([1-9]\d*)/gm)) {
      const [start = 0, end = 0, offset = 0, major = 0, minor = 0] = fields.map((field) => Number.parseInt(field, 16));
      const mapped = (minor & 0xff) + major * 0x100 + (minor >> 8) * 0x100000;
      this.#mark(({ device, inode, at }) => {
        const address = start + at - offset;
        return (
          device === mapped &&
          inode === Number(fields[5]) &&
          start <= address &&
          address < end &&
          isPresent(tid, address)
        );
      });
    }
  }

  #mark(isRead: (watched: Watched) => boolean): void {
    for (const [number, watched] of this.#unread) if (isRead(watched)) this.#unread.delete(number);
  }
}

/** The highest bit of a page's entry in `pagemap`. */
function isPresent(tid: number, address: number): boolean {
  const file = openSync(`/proc/${tid}/pagemap`, 'r');
  const entry = Buffer.alloc(8);
  try {
    readSync(file, entry, 0, 8, 8 * Math.floor(address / pageBytes));
    return entry.readInt8(7) < 0;
  } finally {
    closeSync(file);
  }
}
