import { relocatedPointer, type Sections, textAt } from './elf-sections.ts';

/** The table of functions and lines that even a stripped Go program has. No tool reads it without Go itself. */
export type GoTable = Readonly<{
  /** The address from which the functions count; 0: the program does not tell. */
  codeStart: number;
  functions: readonly GoFunction[];
}>;

/** `files`: paths, or null for code without one. */
export type GoFunction = Readonly<{
  name: string;
  offset: number;
  size: number;
  files(): readonly Span<string | null>[];
  lines(): readonly Span<number>[];
}>;

/** The code before `end`, from the start of its function, has `value`. */
export type Span<Value> = Readonly<{ end: number; value: Value }>;

/** The offsets in Go's `pcHeader`, `functab`, `_func` and `moduledata`. No C header has them. */
const pcHeader = {
  minLC: 6,
  nfunc: 8,
  textStart: 24,
  funcname: 32,
  cu: 40,
  filetab: 48,
  pctab: 56,
  pcln: 64,
  sizeof: 72,
} as const;
const functab = { funcoff: 4, sizeof: 8 } as const;
const goFunc = { entryOff: 0, nameOff: 4, pcfile: 20, pcln: 24, cuOffset: 32 } as const;
const moduledata = { text: 176 } as const;
/** How the tables of Go 1.18 and of Go 1.20 and later begin, for instructions that are multiples of one byte or of four. */
const beginnings = ['f0', 'f1'].flatMap((version) =>
  ['01', '04'].map((unit) => Buffer.from(`${version}ffffff0000${unit}08`, 'hex')),
);
/** With cgo and PIE, the linker of the system merges the table into the last one. */
const sectionNames = ['.gopclntab', '.data.rel.ro.gopclntab', '.data.rel.ro'];

/** Null: the program has no table of Go 1.18 or newer. @throws RangeError if it is damaged */
export function goTable(sections: Sections): GoTable | null {
  const found = findTable(sections);
  if (found === null) return null;
  const { table, address } = found;
  const header = (name: keyof typeof pcHeader): number => word(table, pcHeader[name]);
  const [namesAt, functionsAt, valuesAt] = [header('funcname'), header('pcln'), header('pctab')];
  const paths = new Map<number, string>();
  const pathOf = (place: number): string => {
    const path = paths.get(place) ?? textAt(table, header('filetab') + table.readUInt32LE(header('cu') + 4 * place));
    paths.set(place, path);
    return path;
  };
  const functions = Array.from({ length: header('nfunc') }, (_, place): GoFunction => {
    const row = functionsAt + functab.sizeof * place;
    const at = functionsAt + table.readUInt32LE(row + functab.funcoff);
    const field = (name: keyof typeof goFunc): number => table.readUInt32LE(at + goFunc[name]);
    const valuesOf = (name: 'pcfile' | 'pcln'): readonly Span<number>[] =>
      field(name) === 0 ? [] : spans(table, valuesAt + field(name));
    return {
      name: textAt(table, namesAt + field('nameOff')),
      offset: field('entryOff'),
      // One more row has the end of the code.
      size: table.readUInt32LE(row + functab.sizeof) - field('entryOff'),
      files: () =>
        valuesOf('pcfile').map(({ end, value }) => ({
          end,
          value: value < 0 ? null : pathOf(field('cuOffset') + value),
        })),
      lines: () => valuesOf('pcln'),
    };
  });
  return { codeStart: codeStart(sections, table, address), functions };
}

function findTable(sections: Sections): Readonly<{ table: Buffer; address: number }> | null {
  const section = sectionNames.map((name) => sections.get(name)).find((one) => one !== undefined);
  if (section === undefined) return null;
  const bytes = section.bytes();
  for (const beginning of beginnings)
    for (let at = bytes.indexOf(beginning); at >= 0; at = bytes.indexOf(beginning, at + 1))
      if (hasHeader(bytes.subarray(at))) return { table: bytes.subarray(at), address: section.address + at };
  return null;
}

/** Other data may have the same first bytes. The parts of a table follow its header in order. */
function hasHeader(table: Buffer): boolean {
  if (table.length < pcHeader.sizeof) return false;
  const parts = (['funcname', 'cu', 'filetab', 'pctab', 'pcln'] as const).map((name) => word(table, pcHeader[name]));
  const end = word(table, pcHeader.pcln) + functab.sizeof * word(table, pcHeader.nfunc);
  return [pcHeader.sizeof, ...parts, end, table.length].every((at, place, all) => at >= (all[place - 1] ?? 0));
}

function codeStart(sections: Sections, table: Buffer, address: number): number {
  // Since Go 1.26, only the module has it.
  const module = sections.get('.go.module');
  const told =
    word(table, pcHeader.textStart) ||
    (module === undefined
      ? relocatedPointer(sections, address + pcHeader.textStart)
      : word(module.bytes(), moduledata.text) || relocatedPointer(sections, module.address + moduledata.text));
  // Without code in C, which brings the table for unwinding, it is the start of the section.
  return told || (sections.has('.eh_frame') ? 0 : (sections.get('.text')?.address ?? 0));
}

/** A table is a list of changes of the value and of the address, as numbers of variable length. */
function spans(table: Buffer, start: number): readonly Span<number>[] {
  let at = start;
  const next = (): number => {
    let number = 0;
    for (let shift = 0, byte = 0x80; byte >= 0x80; shift += 7) {
      byte = table.readUInt8(at++);
      number |= (byte & 0x7f) << shift;
    }
    return number;
  };
  const found: Span<number>[] = [];
  for (let value = -1, end = 0, change = next(); change !== 0 || found.length === 0; change = next()) {
    value += -(change & 1) ^ (change >>> 1);
    end += next() * table.readUInt8(pcHeader.minLC);
    found.push({ end, value });
  }
  return found;
}

function word(bytes: Buffer, at: number): number {
  return Number(bytes.readBigUInt64LE(at));
}
