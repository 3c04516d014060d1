import { relocatedPointers, type Sections, textAt } from './elf-sections.ts';

/** The table of functions and lines that even a stripped Go program has. No tool reads it without Go itself. */
export type GoTable = Readonly<{
  /** The address from which the functions count; 0: the program does not tell. */
  codeStart: number;
  functions: readonly GoFunction[];
  /** Whether a function has this name, also one that is inlined everywhere. */
  hasName: (name: string) => boolean;
  /** Call it while the file is open. Its result gives the functions that are inlined in one, the innermost first. Null: they are not known. */
  inlining: () => ((one: GoFunction) => readonly Span<readonly InlinedCall[]>[]) | null;
}>;

/** The code at `callOffset`, from the start of the compiled function, has the file and the line of the call. */
type InlinedCall = Readonly<{ name: string; callOffset: number }>;

/** `files`: paths, or null for code without one. */
export type GoFunction = Readonly<{
  name: string;
  offset: number;
  size: number;
  /** The offset of its `_func` in the table. */
  at: number;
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
const goFunc = { entryOff: 0, nameOff: 4, pcfile: 20, pcln: 24, npcdata: 28, cuOffset: 32 } as const;
const moduledata = { text: 176 } as const;
/** What Go 1.20 has moved: the size of `_func`, the offset of `gofunc` in `moduledata`, and the fields of `inlinedCall`. */
const layouts = {
  old: { funcBytes: 40, gofunc: 304, call: { name: 12, parentPc: 16, sizeof: 20 } },
  new: { funcBytes: 44, gofunc: 320, call: { name: 4, parentPc: 8, sizeof: 16 } },
} as const;
/** `PCDATA_InlTreeIndex` and `FUNCDATA_InlTree`. */
const inlineTree = { pcdata: 2, funcdata: 3 } as const;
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
      at,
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
  const names = table.subarray(namesAt, header('cu'));
  return {
    codeStart: codeStart(sections, table, address),
    functions,
    hasName: (name) => ['\0', '['].some((end) => names.includes(`\0${name}${end}`)),
    inlining: () => inlining(sections, found, names, functions),
  };
}

function inlining(
  sections: Sections,
  { table, address }: Readonly<{ table: Buffer; address: number }>,
  names: Buffer,
  functions: readonly GoFunction[],
): ReturnType<GoTable['inlining']> {
  const { funcBytes, gofunc, call } = layouts[table[0] === 0xf0 ? 'old' : 'new'];
  const trees = moduleField(sections, address, gofunc);
  const inlinedIn = ({ at }: GoFunction): readonly Span<readonly InlinedCall[]>[] => {
    const count = table.readUInt32LE(at + goFunc.npcdata);
    const listed = (place: number): number => table.readUInt32LE(at + funcBytes + 4 * place);
    if (count <= inlineTree.pcdata || listed(inlineTree.pcdata) === 0) return [];
    const indexes = spans(table, word(table, pcHeader.pctab) + listed(inlineTree.pcdata));
    const chain = (index: number): readonly InlinedCall[] => {
      if (index < 0) return [];
      const row = listed(count + inlineTree.funcdata) + call.sizeof * index;
      const [nameAt, parentPc] = [trees.readUInt32LE(row + call.name), trees.readUInt32LE(row + call.parentPc)];
      const parent = indexes.find(({ end }) => parentPc < end)?.value ?? index;
      if (names[nameAt - 1] !== 0 || parent >= index) throw new RangeError('a tree of inlined calls is damaged');
      return [{ name: textAt(names, nameAt), callOffset: parentPc }, ...chain(parent)];
    };
    return indexes.map(({ end, value }) => ({ end, value: chain(value) }));
  };
  // A later Go may have another layout. Then the functions of its runtime give nonsense.
  try {
    for (const one of functions.slice(0, 200)) inlinedIn(one);
    return inlinedIn;
  } catch (error) {
    if (error instanceof RangeError) return null;
    throw error;
  }
}

/** The bytes that a field of `moduledata` points to; empty: they were not found. The module begins with the address of the table. */
function moduleField(sections: Sections, tableAt: number, field: number): Buffer {
  const { address = 0, bytes } = sections.get('.go.module') ?? sections.get('.noptrdata') ?? {};
  const [data, relocated] = [bytes?.() ?? Buffer.alloc(0), relocatedPointers(sections)];
  const pointer = (at: number): number => relocated.get(address + at) ?? word(data, at);
  for (let at = 0; at + field + 8 <= data.length; at += 8) {
    if (pointer(at) !== tableAt) continue;
    const target = pointer(at + field);
    for (const one of sections.values())
      if (one.address > 0 && target >= one.address && target < one.address + one.size)
        return one.bytes().subarray(target - one.address);
  }
  return Buffer.alloc(0);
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
      ? relocatedPointers(sections).get(address + pcHeader.textStart)
      : word(module.bytes(), moduledata.text) || relocatedPointers(sections).get(module.address + moduledata.text));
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
