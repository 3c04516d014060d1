import { posix } from 'node:path';
import { binutils } from './binutils.ts';
import { LineRows } from './blocks.ts';

/** Standard libraries, generated code, and assembly, in which a line may begin in the middle of an instruction. */
const leftOut = new RegExp(
  [
    String.raw`^/usr/(?:local/)?include/|^/rustc/|^/rust/deps/|^library/(?:std|core|alloc)/|/lib/rustlib/`,
    String.raw`/include/c\+\+/|/lib/(?:gcc|clang)/|/sysroot/|/(?:libgcc|libstdc\+\+-v3|libsanitizer|compiler-rt|sysdeps)/`,
    String.raw`/(?:glibc|musl)(?:-[\d.]+)?/|\.pb\.(?:cc|h)$|\.pb-c\.c$|\.(?:[sS]|asm)$|<[\w-]+>$`,
  ].join('|'),
);

/** Stands before a name whose folder another row has to tell. */
const unknownFolder = '?/';

/** A line table, with its rows in threes: the address, the number of the path, and the line. */
type Unit = Readonly<{ paths: string[]; rows: number[] }>;

export type CodeFile = Readonly<{
  path: string;
  entry: number;
  isCode(address: number): boolean;
  signal: AbortSignal;
}>;

/** The statements of a program that has debug information, outside the standard libraries. @throws NotCoverable */
export async function dwarfLines(file: CodeFile): Promise<LineRows> {
  const units = withFolders(await lineTables(file));
  const isRelative = units.some(({ paths }) => paths.some((path) => !path.startsWith('/') && !leftOut.test(path)));
  const folders = isRelative ? await unitFolders(file) : [];
  const rows = new LineRows();
  for (const [place, unit] of units.entries()) {
    const folder = folders.length === units.length ? (folders[place] ?? '') : '';
    const numbers = unit.paths.map((path) => {
      const whole = posix.join(path.startsWith('/') ? '' : folder, path);
      return leftOut.test(whole) ? -1 : rows.file(whole);
    });
    for (let at = 0; at < unit.rows.length; at += 3) {
      const [address = 0, path = 0, line = 0] = unit.rows.slice(at, at + 3);
      const number = numbers[path] ?? -1;
      if (number >= 0) rows.add(address - file.entry, number, line);
    }
  }
  return rows;
}

/** Replaces `unknownFolder` by that of a file with the same name, if possible in the same table. Otherwise the file is left out. */
function withFolders(units: readonly Unit[]): readonly Unit[] {
  const isKnown = (path: string): boolean => !path.startsWith(unknownFolder);
  const all = [...new Set(units.flatMap(({ paths }) => paths.filter(isKnown)))];
  return units.map(({ paths, rows }) => {
    const whole = (path: string): string => {
      const isSame = (one: string): boolean => isKnown(one) && one.endsWith(path.slice(unknownFolder.length - 1));
      return paths.find(isSame) ?? all.find(isSame) ?? '<unknown>';
    };
    return { rows, paths: paths.map((path) => (isKnown(path) ? path : whole(path))) };
  });
}

async function lineTables({ path, isCode, signal }: CodeFile): Promise<readonly Unit[]> {
  const units: Unit[] = [];
  let unit: Unit = { paths: [], rows: [] };
  let current = 0;
  /** Null: a sequence begins. The linker leaves the rows of code that it has dropped, from the address 0 on. */
  let isKept: boolean | null = null;
  const numberOf = (name: string): number =>
    unit.paths.includes(name) ? unit.paths.indexOf(name) : unit.paths.push(name) - 1;
  const onLine = (line: string): void => {
    const [, name, number, address, rest] = /^(\S.*?) +(\d+|-) +(0x[\da-f]+|0)\b(.*)/.exec(line) ?? [];
    if (name === undefined) {
      const [, isUnit, heading] = /^(CU: )?(.+):(?:\[\+\+\])?$/.exec(line) ?? [];
      if (heading === undefined || line.startsWith('Contents of')) return;
      if (isUnit !== undefined) {
        unit = { paths: [], rows: [] };
        units.push(unit);
      }
      current = numberOf(heading);
    } else if (number === '-') [isKept, current] = [null, 0];
    else {
      isKept ??= isCode(Number(address));
      if (!isKept || rest?.trimEnd().endsWith('x') !== true || !isCode(Number(address))) return;
      // A sequence begins in the table's file 1, for which readelf prints no heading.
      if (unit.paths[current]?.endsWith(name) !== true) current = numberOf(`${unknownFolder}${name}`);
      unit.rows.push(Number(address), current, Number(number));
    }
  };
  await binutils('readelf', { args: ['--wide', '--debug-dump=decodedline', path], signal, onLine });
  return units;
}

/** The folder in which each line table was compiled, in their order. */
async function unitFolders({ path, signal }: CodeFile): Promise<readonly string[]> {
  const units: { table?: number; folder?: string }[] = [];
  const onLine = (line: string): void => {
    if (line.includes('Compilation Unit @')) units.push({});
    const [unit = {}] = units.slice(-1);
    const [, name, value = ''] = /DW_AT_(stmt_list|comp_dir) *:(?: \(.*?\):?)* (.*)/.exec(line) ?? [];
    if (name === 'stmt_list') unit.table = Number(value);
    if (name === 'comp_dir') unit.folder = value;
  };
  await binutils('readelf', { args: ['--wide', '--debug-dump=info', '--dwarf-depth=1', path], signal, onLine });
  const folders = new Map<number, string>();
  for (const { table, folder } of units)
    if (table !== undefined) folders.set(table, folder ?? folders.get(table) ?? '');
  return [...folders].toSorted(([one], [other]) => one - other).map(([, folder]) => folder);
}
