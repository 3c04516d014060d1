import { existsSync, statSync } from 'node:fs';
import { perRun } from '#foundation';
import { STT_FUNC, STT_OBJECT } from '#simulator/tracer/constants';
import { Elf64_Sym } from '#simulator/tracer/structures';
import type { Process } from '../processes/process.ts';
import { rows, type Sections, textAt, withSections } from './elf-sections.ts';
import { goTable } from './go-table.ts';
import { lastAtMost } from './last-at-most.ts';

/** `address`: counted from the entry point of the program, so it holds wherever the program is loaded. */
export type ProgramFunction = Readonly<{ name: string; address: number; size: number }>;

export type ProgramFunctions = Readonly<{
  functions: readonly ProgramFunction[];
  isGo: boolean;
  /** The one of `functions` that contains the address; null: none does. */
  at(address: number): ProgramFunction | null;
}>;

/** The offsets in the header of the table for unwinding. No C header has them. */
const ehFrameHdr = { fde_count: 8, table: 12, rowBytes: 8, fdeInRow: 4, rangeInFde: 12 } as const;
/** Version 1, with a count and a table of 32-bit numbers. */
const usualUnwindHeader = '011b033b';
/** The runtime cannot switch goroutines in itself, and the rest of the standard library would outnumber the program's own functions. */
export const goLibrary: RegExp = new RegExp(
  `^(?:go[:/]|(?:${`archive bufio bytes cmp compress container context crypto database debug embed encoding errors expvar flag fmt hash
    html internal io iter log maps math mime net os path reflect regexp runtime slices sort strconv strings syscall testing text time type
    unicode unique vendor weak`.replaceAll(/\s+/g, '|')})[.:/]|[^.]*$)`,
);

/** By device and inode. */
const programs = perRun(() => new Map<string, ProgramFunctions>());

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
  const functions = programs().get(`${dev}/${ino}`) ?? programFunctions(path);
  programs().set(`${dev}/${ino}`, functions);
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

/** The functions whose names a file tells. A stripped one still has those that it exports. */
export function namedFunctions(sections: Sections): readonly ProgramFunction[] {
  if (sections.has('.symtab') || sections.has('.go.buildinfo')) return allFunctions(sections);
  return symbols(sections, '.dynsym', '.dynstr') ?? [];
}

/** The variables and named constants of a program that is not stripped. */
export function dataSymbols(sections: Sections): readonly ProgramFunction[] {
  return symbols(sections, '.symtab', '.strtab', STT_OBJECT) ?? [];
}

function allFunctions(sections: Sections): readonly ProgramFunction[] {
  const named = symbols(sections, '.symtab', '.strtab');
  return named ?? (sections.has('.go.buildinfo') ? goFunctions(sections) : unwoundFunctions(sections));
}

/** Null: the program is stripped. */
function symbols(
  sections: Sections,
  tableName: string,
  namesName: string,
  type: number = STT_FUNC,
): readonly ProgramFunction[] | null {
  const table = sections.get(tableName)?.bytes();
  const names = sections.get(namesName)?.bytes();
  if (table === undefined || names === undefined) return null;
  return rows(table, Elf64_Sym.sizeof)
    .filter((row) => (Elf64_Sym.st_info.get(row) & 0xf) === type && Elf64_Sym.st_size.get(row) > 0)
    .map((row) => ({
      name: textAt(names, Elf64_Sym.st_name.get(row)),
      address: Elf64_Sym.st_value.get(row),
      size: Elf64_Sym.st_size.get(row),
    }));
}

function goFunctions(sections: Sections): readonly ProgramFunction[] {
  const { codeStart = 0, functions = [] } = goTable(sections) ?? {};
  return codeStart === 0
    ? []
    : functions.map(({ name, offset, size }) => ({ name, address: codeStart + offset, size }));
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
