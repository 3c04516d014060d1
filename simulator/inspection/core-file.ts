/** Writes the core file of a stopped process. The kernel would do that only as the machine is set up, and would end the process. */
import { closeSync, ftruncateSync, openSync, readFileSync, readSync, writeSync } from 'node:fs';
import { orElse } from '#foundation';
import { NativeBuffer, Registers, syscall } from '#simulator/tracer';
import { CALL } from '../linux.ts';
import type { Thread } from '../processes/thread.ts';

type Mapping = Readonly<{ start: number; end: number; rights: string; offset: number; isFile: boolean; path: string }>;
/** `size`: so many bytes from its start are in the core. */
type Segment = Mapping & Readonly<{ size: number }>;

const page = 4096;
const NOTE = { STATUS: 1, FLOATING_POINT: 2, PROCESS: 3, VECTOR: 6 } as const;
const [PT_LOAD, PT_NOTE] = [1, 4];
const [headerBytes, segmentBytes] = [64, 56];
const PTRACE_GETFPREGS = 14;
/** Bits of the highest byte of an entry in `pagemap`. */
const PAGE = { IN_USE: 0xc0, OF_FILE: 0x20 } as const;
/** A database may map far more than it has. */
const sharedBytesMax = 2 ** 30;
const pagesPerStep = 4096;

/** A debugger begins at the first of `threads`. `signal`: the one that ends the process; 0: none. */
export function writeCore(
  path: string,
  { threads, signal }: Readonly<{ threads: readonly Thread[]; signal: number }>,
): void {
  const proc = `/proc/${threads[0]?.tid}`;
  const [core, memory, pagemap] = [
    openSync(path, 'w', 0o600),
    openSync(`${proc}/mem`, 'r'),
    openSync(`${proc}/pagemap`, 'r'),
  ];
  try {
    const segments = mappingsOf(proc).map((mapping): Segment => ({ ...mapping, size: sizeInCore(mapping, pagemap) }));
    const notes = Buffer.concat([
      note(NOTE.PROCESS, processInfo(threads[0] as Thread, proc)),
      note(NOTE.VECTOR, readFileSync(`${proc}/auxv`)),
      ...threads.flatMap((thread) => threadNotes(thread, signal)),
    ]);
    const notesAt = headerBytes + segmentBytes * (segments.length + 1);
    const table = [programHeader(PT_NOTE, 0, [notesAt, 0, 0, notes.length, 0, 4])];
    let at = page * Math.ceil((notesAt + notes.length) / page);
    for (const segment of segments) {
      const { start, end, rights, size } = segment;
      const flags = (rights[0] === 'r' ? 4 : 0) | (rights[1] === 'w' ? 2 : 0) | (rights[2] === 'x' ? 1 : 0);
      table.push(programHeader(PT_LOAD, flags, [at, start, 0, size, end - start, page]));
      copyPages(segment, { memory, pagemap, core, at });
      at += size;
    }
    const head = Buffer.concat([fileHeader(table.length), ...table, notes]);
    writeSync(core, head, 0, head.length, 0);
    ftruncateSync(core, at);
  } finally {
    for (const file of [core, memory, pagemap]) closeSync(file);
  }
}

function mappingsOf(proc: string): readonly Mapping[] {
  const lines = readFileSync(`${proc}/maps`, 'utf8').matchAll(/^(\w+)-(\w+) (r...) (\w+) \S+ (\d+) *(.*)/gm);
  return Array.from(lines, ([, from = '', to = '', rights = '', offset = '', inode, path = '']): Mapping => {
    const [start, end] = [Number.parseInt(from, 16), Number.parseInt(to, 16)];
    return { start, end, rights, offset: Number.parseInt(offset, 16), isFile: inode !== '0', path };
  }).filter(({ path }) => !/^\[v(?:var|syscall)/.test(path));
}

/** A debugger reads code from the files. Their first page tells it which build they are. */
function sizeInCore({ start, end, rights, offset, isFile }: Mapping, pagemap: number): number {
  const size = end - start;
  if (rights[3] === 's') return size > sharedBytesMax ? 0 : size;
  if (!isFile || rights[1] === 'w') return size;
  // The loader changes some pages, and then protects them.
  const isChanged = (state: number): boolean => (state & PAGE.IN_USE) !== 0 && (state & PAGE.OF_FILE) === 0;
  const wasWritten =
    rights[2] !== 'x' && size <= sharedBytesMax && pageStates(pagemap, start, size / page).some(isChanged);
  return wasWritten ? size : offset === 0 ? page : 0;
}

/** Pages of zeros stay holes in the file. */
function copyPages(
  { start, size, isFile, rights, path }: Segment,
  { memory, pagemap, core, at }: Readonly<Record<'memory' | 'pagemap' | 'core' | 'at', number>>,
): void {
  const [bytes, zeros] = [Buffer.alloc(page), Buffer.alloc(page)];
  const hasContentAnyway = path === '[vdso]' || (isFile && (rights[3] === 'p' || size <= sharedBytesMax / 4));
  for (let done = 0; done < size; done += pagesPerStep * page) {
    for (const [place, state] of pageStates(
      pagemap,
      start + done,
      Math.min(pagesPerStep, (size - done) / page),
    ).entries()) {
      if (!hasContentAnyway && (state & PAGE.IN_USE) === 0) continue;
      const inside = done + place * page;
      const isRead = orElse(() => readSync(memory, bytes, 0, page, start + inside) === page, false);
      if (isRead && !bytes.equals(zeros)) writeSync(core, bytes, 0, page, at + inside);
    }
  }
}

function pageStates(pagemap: number, address: number, count: number): Uint8Array {
  const entries = Buffer.alloc(8 * count);
  readSync(pagemap, entries, 0, entries.length, (8 * address) / page);
  const states = new Uint8Array(count);
  for (let place = 0; place < count; place += 1) states[place] = entries[8 * place + 7] ?? 0;
  return states;
}

/** `struct elf_prstatus`, and the registers of floating point. */
function threadNotes({ tid }: Thread, signal: number): readonly Buffer[] {
  const [status, floating] = [Buffer.alloc(336), new NativeBuffer(512)];
  status.writeInt32LE(signal, 0);
  status.writeInt16LE(signal, 12);
  status.writeInt32LE(tid, 32);
  new Registers(tid).load().bytes.copy(status, 112);
  syscall(CALL.ptrace, PTRACE_GETFPREGS, tid, 0, floating.address);
  return [note(NOTE.STATUS, status), note(NOTE.FLOATING_POINT, floating.bytes)];
}

/** `struct elf_prpsinfo`. */
function processInfo({ process }: Thread, proc: string): Buffer {
  const info = Buffer.alloc(136);
  info.writeInt32LE(process.pid, 24);
  info.write(process.name, 40, 15);
  info.write(readFileSync(`${proc}/cmdline`, 'utf8').replaceAll('\0', ' ').trim(), 56, 79);
  return info;
}

function note(type: number, content: Buffer): Buffer {
  const head = Buffer.alloc(20);
  for (const [place, word] of ['CORE\0'.length, content.length, type].entries()) head.writeUInt32LE(word, 4 * place);
  head.write('CORE', 12);
  return Buffer.concat([head, content], head.length + 4 * Math.ceil(content.length / 4));
}

function programHeader(type: number, flags: number, words: readonly number[]): Buffer {
  const header = Buffer.alloc(segmentBytes);
  header.writeUInt32LE(type, 0);
  header.writeUInt32LE(flags, 4);
  for (const [place, word] of words.entries()) header.writeBigUInt64LE(BigInt(word), 8 + 8 * place);
  return header;
}

/** Of a core for x86-64, whose program headers follow it. */
function fileHeader(count: number): Buffer {
  const header = Buffer.alloc(headerBytes);
  header.write('\x7fELF\x02\x01\x01', 'latin1');
  for (const [at, value] of [
    [16, 4],
    [18, 62],
    [20, 1],
    [32, headerBytes],
    [52, headerBytes],
    [54, segmentBytes],
    [56, count],
  ] as const)
    header.writeUInt16LE(value, at);
  return header;
}
