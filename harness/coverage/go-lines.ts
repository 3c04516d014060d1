import { goCodeStart, goLibrary, type ProgramFunction, type Sections } from '#simulator';
import { LineRows, NotCoverable } from './blocks.ts';

/** The offsets in Go's `pcHeader` and `_func`, since Go 1.18. No tool reads them without Go itself. */
const pcHeader = { nfunc: 8, funcname: 32, cu: 40, filetab: 48, pctab: 56, pcln: 64 } as const;
const goFunc = { entryOff: 0, nameOff: 4, pcfile: 20, pcln: 24, cuOffset: 32 } as const;
const functab = { funcoff: 4, sizeof: 8 } as const;
const magics: readonly number[] = [0xfffffff0, 0xfffffff1];
/** `goLibrary` lacks these packages. */
const moreOfLibrary = /^(?:sync|index|image|plugin|structs|simd)\//;
const generated = /(?:\.pb|\.pb\.gw|_gen|_generated|_string|\/zz_generated[^/]*|_cgo_\w+|\.cgo1)\.go$/;
/** In hexadecimal: code that only moves values between registers and the stack, with its padding. */
const onlyMoves =
  /^(?:(?:66|f[23])?(?:4.)?(?:8[89ab]|0f1[01]|0fb[67])(?:[c-f].|[0-3][4c]24|[4-7][4c]24..|[89ab][4c]24.{8})|6690|(?:66)?0f1f(?:00|40..|44.{4}|80.{8}|84.{10}))+$/;

/**
 * The lines of a Go program outside the standard library, from the table that even a stripped program has. `main`: the address of `main.main`
 * from the entry point, if symbols tell it. @throws NotCoverable
 */
export function goLines(
  sections: Sections,
  entry: number,
  main: number | undefined,
): Readonly<{ rows: LineRows; functions: readonly ProgramFunction[] }> {
  const table = (sections.get('.gopclntab') ?? sections.get('.data.rel.ro.gopclntab'))?.bytes();
  if (table === undefined) throw new NotCoverable('is written in Go, but has no section .gopclntab');
  if (!magics.includes(table.readUInt32LE(0)))
    throw new NotCoverable('has the line table of a Go that is older than 1.18, or too new');
  const [count = 0, namesAt = 0, unitsAt = 0, filesAt = 0, valuesAt = 0, functionsAt = 0] = Object.values(pcHeader).map(
    (at) => Number(table.readBigUInt64LE(at)),
  );
  const text = (at: number): string => table.toString('utf8', at, table.indexOf(0, at));
  const all = Array.from({ length: count }, (_, place) => {
    const row = functionsAt + functab.sizeof * place;
    const at = functionsAt + table.readUInt32LE(row + functab.funcoff);
    const field = (name: keyof typeof goFunc): number => table.readUInt32LE(at + goFunc[name]);
    const size = table.readUInt32LE(row + functab.sizeof) - field('entryOff');
    return { name: text(namesAt + field('nameOff')), offset: field('entryOff'), size, field };
  });
  const named = (name: string) => all.find((one) => one.name === name);
  const codeStart = goCodeStart(sections, table);
  if (main === undefined && codeStart === 0)
    throw new NotCoverable('is stripped, and does not say where its Go code begins');
  const codeAt = main === undefined ? codeStart - entry : main - (named('main.main')?.offset ?? 0);

  const valuesOf = (offset: number): readonly Span[] => (offset === 0 ? [] : spans(table, valuesAt + offset));
  const pathAt = (unit: number, file: number): number => filesAt + table.readUInt32LE(unitsAt + 4 * (unit + file));
  const runtime = named('runtime.main')?.field;
  const runtimePath = runtime && text(pathAt(runtime('cuOffset'), valuesOf(runtime('pcfile'))[0]?.value ?? 0));
  const root = runtimePath?.replace(/runtime\/proc\.go$/, '') ?? '';
  const isLibrary = (path: string): boolean =>
    root === '' ? goLibrary.test(path) || moreOfLibrary.test(path) : path.startsWith(root);

  const rows = new LineRows();
  const numbers = new Map<number, number>();
  /** -1: it is left out. */
  const numberOf = (at: number): number => {
    const known = numbers.get(at);
    if (known !== undefined) return known;
    const path = text(at);
    const number = path.endsWith('.go') && !generated.test(path) && !isLibrary(path) ? rows.file(path) : -1;
    numbers.set(at, number);
    return number;
  };
  const { address: textAt = 0, bytes } = sections.get('.text') ?? {};
  const code = bytes?.() ?? Buffer.alloc(0);
  const functions: ProgramFunction[] = [];
  for (const { name, offset, size, field } of all) {
    const files = valuesOf(field('pcfile')).map(({ end, value }) => ({
      end,
      value: value < 0 ? -1 : numberOf(pathAt(field('cuOffset'), value)),
    }));
    if (files.every(({ value }) => value < 0)) continue;
    if (files[0]?.value !== -1) functions.push({ name, address: codeAt + offset, size });
    const codeOffset = entry + codeAt + offset - textAt;
    const pieces = piecesOf(files, valuesOf(field('pcln'))).map((piece) => ({
      piece,
      key: piece.file * 2 ** 32 + piece.line,
      isMove: onlyMoves.test(code.toString('hex', codeOffset + piece.start, codeOffset + piece.end)),
    }));
    // The compiler saves and loads a value far from its use, but gives that code the line of the use.
    const withWork = new Set(pieces.flatMap(({ key, isMove }) => (isMove ? [] : key)));
    for (const { piece, key, isMove } of pieces)
      if (!(isMove && withWork.has(key))) rows.add(codeAt + offset + piece.start, piece.file, piece.line);
  }
  return { rows, functions };
}

/** The code before `end`, from the start of its function, has `value`. */
type Span = Readonly<{ end: number; value: number }>;

/** Code of one line, from the start of its function. */
type Piece = Readonly<{ start: number; end: number; file: number; line: number }>;

/** Without the files that are left out. */
function piecesOf(files: readonly Span[], lines: readonly Span[]): readonly Piece[] {
  const pieces: Piece[] = [];
  for (let [start, inFiles, inLines] = [0, 0, 0]; ; ) {
    const [file, line] = [files[inFiles], lines[inLines]];
    if (file === undefined || line === undefined) return pieces;
    const end = Math.min(file.end, line.end);
    if (file.value >= 0) pieces.push({ start, end, file: file.value, line: line.value });
    if (file.end === end) inFiles += 1;
    if (line.end === end) inLines += 1;
    start = end;
  }
}

/** A table is a list of changes of the value and of the address, as numbers of variable length. */
function spans(table: Buffer, start: number): readonly Span[] {
  let at = start;
  const next = (): number => {
    let number = 0;
    for (let shift = 0, byte = 0x80; byte >= 0x80; shift += 7) {
      byte = table.readUInt8(at++);
      number |= (byte & 0x7f) << shift;
    }
    return number;
  };
  const found: Span[] = [];
  for (let value = -1, end = 0, change = next(); change !== 0 || found.length === 0; change = next()) {
    value += -(change & 1) ^ (change >>> 1);
    end += next();
    found.push({ end, value });
  }
  return found;
}
