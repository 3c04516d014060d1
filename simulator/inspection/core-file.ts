/** Writes the core file of a stopped process. The kernel would do that only as the machine is set up, and would end the process. */
import { closeSync, ftruncateSync, openSync, readFileSync, readSync } from 'node:fs';
import { MaskedWriter, maskSecrets, orElse, type Secrets } from '#foundation';
import { Registers, vectorRegisters } from '#simulator/tracer';
import {
  ET_CORE,
  NT_AUXV,
  NT_PRFPREG,
  NT_PRPSINFO,
  NT_PRSTATUS,
  PF_R,
  PF_W,
  PF_X,
  PT_LOAD,
  PT_NOTE,
} from '#simulator/tracer/constants';
import {
  Elf64_Ehdr,
  Elf64_Nhdr,
  Elf64_Phdr,
  elf_prpsinfo,
  elf_prstatus,
  elf_siginfo,
} from '#simulator/tracer/structures';
import { elfHeader } from '../machine/elf.ts';
import type { Thread } from '../processes/thread.ts';

type Mapping = Readonly<{ start: number; end: number; rights: string; offset: number; isFile: boolean; path: string }>;
/** `size`: so many bytes from its start are in the core. */
type Segment = Mapping & Readonly<{ size: number }>;

const page = 4096;
/** Bits of the highest byte of an entry in `pagemap`. */
const PAGE = { IN_USE: 0xc0, OF_FILE: 0x20 } as const;
/** A database may map far more than it has. */
const sharedBytesMax = 2 ** 30;
const pagesPerStep = 4096;

/** A debugger begins at the first of `threads`. `signal`: the one that ends the process; 0: none. The core has `*` for `secrets`. */
export function writeCore(
  path: string,
  { threads, signal, secrets }: Readonly<{ threads: readonly Thread[]; signal: number; secrets: Secrets }>,
): void {
  const proc = `/proc/${threads[0]?.tid}`;
  const core = openSync(path, 'w', 0o600);
  const memory = openSync(`${proc}/mem`, 'r');
  const pagemap = openSync(`${proc}/pagemap`, 'r');
  const writer = new MaskedWriter(core, secrets);
  try {
    const segments = mappingsOf(proc).map((mapping): Segment => ({ ...mapping, size: sizeInCore(mapping, pagemap) }));
    const notes = Buffer.concat([
      note(NT_PRPSINFO, processInfo(threads[0] as Thread, proc, secrets)),
      note(NT_AUXV, readFileSync(`${proc}/auxv`)),
      ...threads.flatMap((thread) => threadNotes(thread, signal)),
    ]);
    const notesAt = Elf64_Ehdr.sizeof + Elf64_Phdr.sizeof * (segments.length + 1);
    const table = [Elf64_Phdr.encode({ p_type: PT_NOTE, p_offset: notesAt, p_filesz: notes.length, p_align: 4 })];
    let at = page * Math.ceil((notesAt + notes.length) / page);
    for (const segment of segments) {
      const { start, end, rights, size } = segment;
      const flags = (rights[0] === 'r' ? PF_R : 0) | (rights[1] === 'w' ? PF_W : 0) | (rights[2] === 'x' ? PF_X : 0);
      const place = { p_offset: at, p_vaddr: start, p_filesz: size, p_memsz: end - start };
      table.push(Elf64_Phdr.encode({ p_type: PT_LOAD, p_flags: flags, ...place, p_align: page }));
      copyPages(segment, writer, { memory, pagemap, at });
      at += size;
    }
    const head = Buffer.concat([elfHeader({ e_type: ET_CORE, e_phnum: table.length }), ...table, notes]);
    writer.write(head, 0);
    writer.flush();
    ftruncateSync(core, at);
  } finally {
    for (const file of [core, memory, pagemap]) closeSync(file);
  }
}

function mappingsOf(proc: string): readonly Mapping[] {
  const lines = readFileSync(`${proc}/maps`, 'utf8').matchAll(/^(\w+)-(\w+) (r...) (\w+) \S+ (\d+) *(.*)/gm);
  return Array.from(lines, ([, from = '', to = '', rights = '', offset = '', inode, path = '']): Mapping => {
    const start = Number.parseInt(from, 16);
    const end = Number.parseInt(to, 16);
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
  writer: MaskedWriter,
  { memory, pagemap, at }: Readonly<Record<'memory' | 'pagemap' | 'at', number>>,
): void {
  const bytes = Buffer.alloc(page);
  const zeros = Buffer.alloc(page);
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
      if (isRead && !bytes.equals(zeros)) writer.write(bytes, at + inside);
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
function threadNotes({ tid, innerId }: Thread, signal: number): readonly Buffer[] {
  const status = elf_prstatus.encode({ pr_cursig: signal, pr_pid: innerId, pr_reg: new Registers(tid).load().general });
  elf_siginfo.si_signo.set(status, signal, elf_prstatus.pr_info.offset);
  return [note(NT_PRSTATUS, status), note(NT_PRFPREG, vectorRegisters(tid, NT_PRFPREG))];
}

/** `struct elf_prpsinfo`. */
function processInfo({ process }: Thread, proc: string, secrets: Secrets): Buffer {
  const info = elf_prpsinfo.encode({ pr_pid: process.innerId });
  const words = readFileSync(`${proc}/cmdline`);
  maskSecrets(words, secrets); // the cut may go through a secret
  const commandLine = words.toString().replaceAll('\0', ' ').trim();
  // Both texts end with a zero.
  elf_prpsinfo.pr_fname.slice(info).subarray(0, -1).write(process.name);
  elf_prpsinfo.pr_psargs.slice(info).subarray(0, -1).write(commandLine);
  return info;
}

function note(type: number, content: Buffer): Buffer {
  const owner = Buffer.from('CORE\0');
  const padded = (bytes: Buffer): Buffer => Buffer.concat([bytes], 4 * Math.ceil(bytes.length / 4));
  const head = Elf64_Nhdr.encode({ n_namesz: owner.length, n_descsz: content.length, n_type: type });
  return Buffer.concat([head, padded(owner), padded(content)]);
}
