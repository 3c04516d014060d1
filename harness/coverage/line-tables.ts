import { posix } from 'node:path';
import zlib from 'node:zlib';
import type { Sections } from '#simulator';
import { NotCoverable } from './blocks.ts';

/**
 * The line table of one compiled file. `at`: its offset in the section. `paths` are by the numbers that its rows use. Before DWARF 5, they may be
 * relative to a folder that the table does not have.
 */
export type LineTable = Readonly<{
  at: number;
  version: number;
  paths: readonly string[];
  sequences: readonly Sequence[];
}>;

/** Code without a gap. `rows` has its statements in threes: the address, the number of the path, and the line. */
export type Sequence = Readonly<{ start: number; end: number; rows: readonly number[] }>;

/** The names are those of the DWARF standard, without `DW_LNS_`, `DW_LNE_`, `DW_LNCT_` and `DW_FORM_`. */
const opcode = {
  extended: 0,
  copy: 1,
  advance_pc: 2,
  advance_line: 3,
  set_file: 4,
  negate_stmt: 6,
  const_add_pc: 8,
  fixed_advance_pc: 9,
} as const;
const extended = { end_sequence: 1, set_address: 2 } as const;
const content = { path: 1, directory_index: 2 } as const;
const form = { string: 0x08, block: 0x09, strp: 0x0e, udata: 0x0f, data16: 0x1e, line_strp: 0x1f } as const;
/** The sizes of `data1`, `data2`, `data4` and `data8`. */
const dataBytes: Readonly<Record<number, number>> = { 11: 1, 5: 2, 6: 4, 7: 8 };
const bytesMax = 64 * 2 ** 20;
/** A compressed section begins with its method and its size. A section named `.zdebug` has an older header. */
const compression = { zlib: 1, headerBytes: 24, oldHeaderBytes: 12 } as const;

/**
 * Reads `.debug_line` of DWARF 2 to 5. The output of readelf will not do, because it does not tell the file at the start of a sequence.
 * With `hasAllRows`, the rows also have the code that begins no statement.
 * @throws NotCoverable; RangeError if a table is damaged
 */
export function lineTables(
  sections: Sections,
  { hasAllRows = false }: Readonly<{ hasAllRows?: boolean }> = {},
): readonly LineTable[] {
  const bytes = debugSection(sections, 'line');
  if (bytes.length > bytesMax) throw new NotCoverable(`has a line table of more than ${bytesMax / 2 ** 20} MB`);
  const known: Partial<Record<'str' | 'line_str', Buffer>> = {};
  const texts: Texts = (name) => (known[name] ??= debugSection(sections, name));
  const tables: LineTable[] = [];
  for (const all = new Reader(bytes); !all.isAtEnd; ) {
    const { at } = all;
    const length = all.number(4);
    const offsetBytes = length === 0xffffffff ? 8 : 4;
    const unit = all.part(offsetBytes === 8 ? all.number(8) : length);
    if (!unit.isAtEnd) tables.push({ at, ...lineTable(unit, offsetBytes, texts, hasAllRows) });
  }
  return tables;
}

type Texts = (section: 'str' | 'line_str') => Buffer;

/** How the opcodes of a table are to be read. `operands`: their number, for each standard opcode from 1 on. */
type Encoding = Readonly<{
  hasAllRows: boolean;
  step: number;
  isStatement: boolean;
  lineBase: number;
  lineRange: number;
  operands: readonly number[];
}>;

function lineTable(unit: Reader, offsetBytes: number, texts: Texts, hasAllRows: boolean): Omit<LineTable, 'at'> {
  const version = unit.number(2);
  if (version < 2 || version > 5) throw new NotCoverable(`has lines in DWARF ${version}`);
  if (version === 5) unit.part(2); // the sizes of addresses and segments
  const header = unit.part(unit.number(offsetBytes));
  const step = header.number(1);
  if (version >= 4) header.part(1); // the operations of one instruction
  const encoding: Encoding = {
    hasAllRows,
    step,
    isStatement: header.number(1) !== 0,
    lineBase: (header.number(1) << 24) >> 24,
    lineRange: header.number(1),
    operands: Array.from({ length: header.number(1) - 1 }, () => header.number(1)),
  };
  const paths = version === 5 ? describedPaths(header, offsetBytes, texts) : listedPaths(header);
  return { version, paths, sequences: sequences(unit, encoding) };
}

/** Before DWARF 5, folders and files are lists of texts, and count from 1. */
function listedPaths(header: Reader): readonly string[] {
  const [folders, paths] = [[''], ['']];
  for (let name = header.text(); name !== ''; name = header.text()) folders.push(name);
  for (let name = header.text(); name !== ''; name = header.text()) {
    const [folder] = [header.leb(), header.leb(), header.leb()]; // then its time and its size
    paths.push(inFolder(folders[folder], name));
  }
  return paths;
}

/** In DWARF 5, each list describes its own fields. The first folder is that of the compiler. */
function describedPaths(header: Reader, offsetBytes: number, texts: Texts): readonly string[] {
  const value = (kind: number): string | number => {
    if (kind === form.string) return header.text();
    if (kind === form.udata) return header.leb();
    if (kind === form.strp || kind === form.line_strp)
      return new Reader(texts(kind === form.strp ? 'str' : 'line_str'), header.number(offsetBytes)).text();
    if (kind === form.block || kind === form.data16) return header.part(kind === form.block ? header.leb() : 16).at;
    const size = dataBytes[kind];
    if (size === undefined) throw new NotCoverable('has the names of its files in another file or table');
    return header.number(size);
  };
  const entries = (): readonly Readonly<{ name: string; folder: number }>[] => {
    const fields = Array.from({ length: header.number(1) }, () => [header.leb(), header.leb()] as const);
    return Array.from({ length: header.leb() }, () => {
      const values = new Map(fields.map(([name, kind]) => [name, value(kind)]));
      return { name: String(values.get(content.path)), folder: Number(values.get(content.directory_index) ?? 0) };
    });
  };
  const folders = entries().map(({ name }, place, all) => (place === 0 ? name : inFolder(all[0]?.name, name)));
  return entries().map(({ name, folder }) => inFolder(folders[folder], name));
}

export function inFolder(folder: string | undefined, path: string): string {
  return posix.join(path.startsWith('/') ? '' : (folder ?? ''), path);
}

function sequences(program: Reader, encoding: Encoding): readonly Sequence[] {
  const found: Sequence[] = [];
  while (!program.isAtEnd) found.push(sequence(program, encoding));
  return found;
}

/** Runs the opcodes up to the end of a sequence. */
function sequence(
  program: Reader,
  { hasAllRows, step, isStatement: isUsual, lineBase, lineRange, operands }: Encoding,
): Sequence {
  const firstSpecial = operands.length + 1;
  const rows: number[] = [];
  let [address, file, line, isStatement] = [0, 1, 1, isUsual];
  let start: number | null = null;
  const addRow = (): void => {
    start ??= address;
    if (isStatement || hasAllRows) rows.push(address, file, line);
  };
  const advanceOf = (code: number): number => step * Math.floor((code - firstSpecial) / lineRange);
  while (!program.isAtEnd) {
    const code = program.number(1);
    if (code >= firstSpecial) {
      address += advanceOf(code);
      line += lineBase + ((code - firstSpecial) % lineRange);
      addRow();
    } else if (code === opcode.extended) {
      const size = program.leb();
      const operation = program.part(size);
      const kind = operation.number(1);
      if (kind === extended.end_sequence) break;
      if (kind === extended.set_address) address = operation.number(size - 1);
    } else if (code === opcode.copy) addRow();
    else if (code === opcode.advance_pc) address += step * program.leb();
    else if (code === opcode.advance_line) line += program.leb('signed');
    else if (code === opcode.set_file) file = program.leb();
    else if (code === opcode.negate_stmt) isStatement = !isStatement;
    else if (code === opcode.const_add_pc) address += advanceOf(255);
    else if (code === opcode.fixed_advance_pc) address += program.number(2);
    else for (let left = operands[code - 1] ?? 0; left > 0; left--) program.leb();
  }
  return { start: start ?? address, end: address, rows };
}

/** Empty: the program lacks it. @throws NotCoverable */
export function debugSection(sections: Sections, name: string): Buffer {
  const section = sections.get(`.debug_${name}`);
  const old = sections.get(`.zdebug_${name}`);
  if (old !== undefined) return zlib.inflateSync(old.bytes().subarray(compression.oldHeaderBytes));
  const bytes = section?.bytes() ?? Buffer.alloc(0);
  if (section?.isCompressed !== true) return bytes;
  const data = bytes.subarray(compression.headerBytes);
  if (bytes.readUInt32LE(0) === compression.zlib) return zlib.inflateSync(data);
  const { zstdDecompressSync } = zlib as Readonly<{ zstdDecompressSync?: (data: Buffer) => Buffer }>;
  if (zstdDecompressSync === undefined) throw new NotCoverable('is compressed with zstd, which needs Node 22.15');
  return zstdDecompressSync(data);
}

/** Each method throws a RangeError at the end of the bytes. */
class Reader {
  at: number;
  readonly #bytes: Buffer;

  constructor(bytes: Buffer, at = 0) {
    this.#bytes = bytes;
    this.at = at;
  }

  get isAtEnd(): boolean {
    return this.at >= this.#bytes.length;
  }

  /** The next `size` bytes, with a reader of their own. */
  part(size: number): Reader {
    if ((this.at += size) > this.#bytes.length) throw new RangeError('a line table is cut off');
    return new Reader(this.#bytes.subarray(this.at - size, this.at));
  }

  number(size: number): number {
    const at = (this.at += size) - size;
    return size === 8 ? Number(this.#bytes.readBigUInt64LE(at)) : this.#bytes.readUIntLE(at, size);
  }

  /** A number of variable length. */
  leb(sign: 'signed' | 'unsigned' = 'unsigned'): number {
    let [number, weight, byte] = [0, 1, 0x80];
    for (; byte >= 0x80; weight *= 0x80) {
      byte = this.number(1);
      number += (byte & 0x7f) * weight;
    }
    return sign === 'signed' && byte >= 0x40 ? number - weight : number;
  }

  text(): string {
    const [start, end] = [this.at, this.#bytes.indexOf(0, this.at)];
    if (end < 0) throw new RangeError('a name in a line table has no end');
    this.at = end + 1;
    return this.#bytes.toString('utf8', start, end);
  }
}
