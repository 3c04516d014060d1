import { closeSync, existsSync, openSync, readSync, statSync } from 'node:fs';
import { SHF_EXECINSTR, STT_FUNC } from '#simulator/tracer/constants';
import { Elf64_Ehdr, Elf64_Shdr, Elf64_Sym } from '#simulator/tracer/structures';
import type { Process } from '../processes/process.ts';
import { lastAtMost } from './last-at-most.ts';

/** `address`: counted from the entry point of the program, so it holds wherever the program is loaded. */
export type ProgramFunction = Readonly<{ name: string; address: number; size: number }>;

export type ProgramFunctions = Readonly<{
  functions: readonly ProgramFunction[];
  isGo: boolean;
  /** The one of `functions` that contains the address; null: none does. */
  at(address: number): ProgramFunction | null;
}>;

/** `at`: its offset in the file. */
type Section = Readonly<{ address: number; at: number; size: number; isCode: boolean; bytes: () => Buffer }>;
export type Sections = ReadonlyMap<string, Section>;

/** The offsets in Go's `pcHeader`, `functab`, `_func` and `moduledata`, and in the header of the table for unwinding. No C header has them. */
const pcHeader = { magic: 0, nfunc: 8, textStart: 24, funcnameOffset: 32, pclnOffset: 64 } as const;
const functab = { entryoff: 0, funcoff: 4, sizeof: 8 } as const;
const goFunc = { nameOff: 4 } as const;
const moduledata = { text: 176 } as const;
const ehFrameHdr = { fde_count: 8, table: 12, rowBytes: 8, fdeInRow: 4, rangeInFde: 12 } as const;
/** The tables of Go 1.18 and of Go 1.20 and later. */
const goMagics: readonly number[] = [0xfffffff0, 0xfffffff1];
/** Version 1, with a count and a table of 32-bit numbers. */
const usualUnwindHeader = '011b033b';
/** The runtime cannot switch goroutines in itself, and the rest of the standard library would outnumber the program's own functions. */
export const goLibrary: RegExp = new RegExp(
  `^(?:go[:/]|(?:${`archive bufio bytes cmp compress container context crypto database debug embed encoding errors expvar flag fmt hash
    html internal io iter log maps math mime net os path reflect regexp runtime slices sort strconv strings syscall testing text time type
    unicode unique vendor weak`.replaceAll(/\s+/g, '|')})[.:/]|[^.]*$)`,
);

/** By device and inode. */
const programs = new Map<string, ProgramFunctions>();

/**
 * The functions of an ELF program that may get a breakpoint. They come from its symbols. For a stripped program they come from the
 * table of Go, or else from the table for unwinding, which has no names. A file with none of these has none.
 */
export function programFunctions(path: string): ProgramFunctions {
  const found = withSections(path, (sections, entry) => {
    const isGo = sections.has('.go.buildinfo');
    const code = [...sections.values()].filter(({ isCode }) => isCode);
    const functions = allFunctions(sections)
      .filter(({ address }) => code.some((part) => address >= part.address && address < part.address + part.size))
      // V8 copies its built-in functions, and would copy a breakpoint with them.
      .filter(({ name }) => !(isGo ? goLibrary : /^Builtins_/).test(name))
      .map(({ name, address, size }) => ({ name, address: address - entry, size }));
    return { functions, isGo };
  });
  const { functions = [], isGo = false } = found ?? {};
  const sorted = functions.toSorted((a, b) => a.address - b.address);
  const starts = sorted.map(({ address }) => address);
  const at = (address: number): ProgramFunction | null => {
    const last = sorted[lastAtMost(starts, address)];
    return last !== undefined && address < last.address + last.size ? last : null;
  };
  return { functions, isGo, at };
}

export function isGoProgram(path: string): boolean {
  return withSections(path, (sections) => sections.has('.go.buildinfo')) ?? false;
}

/** The functions of the program that a living process runs. Each file is read once. */
export function programOf(process: Process): ProgramFunctions {
  const path = `${folderOf(process)}/exe`;
  const { dev, ino } = statSync(path);
  const functions = programs.get(`${dev}/${ino}`) ?? programFunctions(path);
  programs.set(`${dev}/${ino}`, functions);
  return functions;
}

/** The folder in /proc of a living thread, because the main thread may have ended. */
export function folderOf({ threads, pid }: Process): string {
  const [thread] = threads;
  return `/proc/${thread?.tid ?? pid}`;
}

/** The name of the function at an offset of a program or library; null: its tables do not tell. */
export function functionAt(path: string, offset: number): string | null {
  if (!existsSync(path)) return null;
  return withSections(path, (sections) => {
    const code = [...sections.values()].find(({ isCode, at, size }) => isCode && offset >= at && offset < at + size);
    if (code === undefined) return null;
    // Of two names for one address, the exported one comes last.
    const before = [...allFunctions(sections), ...(symbols(sections, '.dynsym', '.dynstr') ?? [])].filter(
      ({ address }) => address >= code.address && address <= code.address + offset - code.at,
    );
    return before.toSorted((a, b) => a.address - b.address).at(-1)?.name ?? null;
  });
}

/** Null: the tables are damaged. The kernel runs a program whatever they say. */
export function withSections<Result>(path: string, use: (sections: Sections, entry: number) => Result): Result | null {
  const file = openSync(path, 'r');
  const read = (at: number, size: number): Buffer => {
    const bytes = Buffer.alloc(size);
    return bytes.subarray(0, readSync(file, bytes, 0, size, at));
  };
  try {
    const header = read(0, Elf64_Ehdr.sizeof);
    return use(sectionsOf(header, read), Elf64_Ehdr.e_entry.get(header));
  } catch (error) {
    if (error instanceof RangeError) return null;
    throw error;
  } finally {
    closeSync(file);
  }
}

function allFunctions(sections: Sections): readonly ProgramFunction[] {
  const named = symbols(sections, '.symtab', '.strtab');
  return named ?? (sections.has('.go.buildinfo') ? goFunctions(sections) : unwoundFunctions(sections));
}

function sectionsOf(header: Buffer, read: (at: number, size: number) => Buffer): Sections {
  const table = read(Elf64_Ehdr.e_shoff.get(header), Elf64_Shdr.sizeof * Elf64_Ehdr.e_shnum.get(header));
  const sections = rows(table, Elf64_Shdr.sizeof).map((row) => ({
    nameAt: Elf64_Shdr.sh_name.get(row),
    isCode: (Elf64_Shdr.sh_flags.get(row) & SHF_EXECINSTR) !== 0,
    address: Elf64_Shdr.sh_addr.get(row),
    at: Elf64_Shdr.sh_offset.get(row),
    size: Elf64_Shdr.sh_size.get(row),
    bytes: () => read(Elf64_Shdr.sh_offset.get(row), Elf64_Shdr.sh_size.get(row)),
  }));
  const names = sections[Elf64_Ehdr.e_shstrndx.get(header)]?.bytes();
  return new Map(names === undefined ? [] : sections.map((section) => [text(names, section.nameAt), section]));
}

/** Null: the program is stripped. */
function symbols(sections: Sections, tableName: string, namesName: string): readonly ProgramFunction[] | null {
  const table = sections.get(tableName)?.bytes();
  const names = sections.get(namesName)?.bytes();
  if (table === undefined || names === undefined) return null;
  return rows(table, Elf64_Sym.sizeof)
    .filter((row) => (Elf64_Sym.st_info.get(row) & 0xf) === STT_FUNC && Elf64_Sym.st_size.get(row) > 0)
    .map((row) => ({
      name: text(names, Elf64_Sym.st_name.get(row)),
      address: Elf64_Sym.st_value.get(row),
      size: Elf64_Sym.st_size.get(row),
    }));
}

/** The address from which the `table` of a Go program counts; 0: the program does not tell. */
export function goCodeStart(sections: Sections, table: Buffer): number {
  // Since Go 1.26, only the module has it.
  const module = sections.get('.go.module')?.bytes();
  const told = word(table, pcHeader.textStart) || (module === undefined ? 0 : word(module, moduledata.text));
  // Without code in C, which brings the table for unwinding, it is the start of the section.
  return told || (sections.has('.eh_frame') ? 0 : (sections.get('.text')?.address ?? 0));
}

function goFunctions(sections: Sections): readonly ProgramFunction[] {
  const table = (sections.get('.gopclntab') ?? sections.get('.data.rel.ro.gopclntab'))?.bytes();
  if (table === undefined || !goMagics.includes(table.readUInt32LE(pcHeader.magic))) return [];
  const count = word(table, pcHeader.nfunc);
  const namesAt = word(table, pcHeader.funcnameOffset);
  const functionsAt = word(table, pcHeader.pclnOffset);
  const codeAt = goCodeStart(sections, table);
  if (codeAt === 0) return [];
  return rows(table.subarray(functionsAt, functionsAt + functab.sizeof * count), functab.sizeof).map((row, place) => ({
    name: text(table, namesAt + table.readUInt32LE(functionsAt + row.readUInt32LE(functab.funcoff) + goFunc.nameOff)),
    address: codeAt + row.readUInt32LE(functab.entryoff),
    // One more row has the end of the code.
    size: table.readUInt32LE(functionsAt + functab.sizeof * (place + 1)) - row.readUInt32LE(functab.entryoff),
  }));
}

function unwoundFunctions(sections: Sections): readonly ProgramFunction[] {
  const section = sections.get('.eh_frame_hdr');
  const table = section?.bytes();
  if (section === undefined || table?.toString('hex', 0, 4) !== usualUnwindHeader) return [];
  const frames = sections.get('.eh_frame');
  if (frames === undefined) return [];
  const entries = frames.bytes();
  const size = ehFrameHdr.rowBytes * table.readUInt32LE(ehFrameHdr.fde_count);
  return rows(table.subarray(ehFrameHdr.table, ehFrameHdr.table + size), ehFrameHdr.rowBytes).map((row) => {
    const address = section.address + row.readInt32LE(0);
    const entryAt = section.address + row.readInt32LE(ehFrameHdr.fdeInRow) - frames.address;
    return { name: `0x${address.toString(16)}`, address, size: entries.readUInt32LE(entryAt + ehFrameHdr.rangeInFde) };
  });
}

function rows(table: Buffer, size: number): readonly Buffer[] {
  return Array.from({ length: Math.floor(table.length / size) }, (_, at) => table.subarray(at * size, (at + 1) * size));
}

function word(bytes: Buffer, at: number): number {
  return Number(bytes.readBigUInt64LE(at));
}

function text(bytes: Buffer, at: number): string {
  return bytes.toString('utf8', at, bytes.indexOf(0, at));
}
