import { lastAtMost, type ProgramFunction } from '#simulator';
import { binutils } from './binutils.ts';
import { LineRows } from './blocks.ts';
import type { LeftOut, LeftOutKind } from './left-out.ts';
import { inFolder, type LineTable } from './line-tables.ts';

export const standardLibrary: RegExp = new RegExp(
  [
    String.raw`^/usr/include/(?:[^/]+$|(?:(?:x86_64|aarch64)-[\w-]+|bits|sys|linux)/)|^/rustc/|^/rust/deps/|^library/(?:std|core|alloc)/|/lib/rustlib/`,
    String.raw`/include/c\+\+/|/lib/(?:gcc|clang)/|/sysroot/|/(?:libgcc|libstdc\+\+-v3|libsanitizer|compiler-rt|sysdeps)/`,
    String.raw`/(?:glibc|musl)(?:-[\d.]+)?/|<[\w-]+>$`,
  ].join('|'),
);
/** In assembly, a line may begin in the middle of an instruction. */
const otherFiles: readonly (readonly [LeftOutKind, RegExp])[] = [
  ['installed', /^\/usr\/(?:local\/)?include\//],
  ['generated', /\.pb\.(?:cc|h)$|\.pb-c\.c$/],
  ['assembly', /\.(?:[sS]|asm)$/],
];

export type CodeFile = Readonly<{
  path: string;
  entry: number;
  isCode(address: number): boolean;
  signal: AbortSignal;
}>;

/** The statements of a program that has debug information, outside the standard libraries. @throws NotCoverable */
export async function dwarfLines(file: CodeFile, tables: readonly LineTable[], leftOut: LeftOut): Promise<LineRows> {
  const isRelative = (path: string): boolean => path !== '' && !path.startsWith('/') && !standardLibrary.test(path);
  const needsFolder = ({ version, paths }: LineTable): boolean => version < 5 && paths.some(isRelative);
  const folders = tables.some(needsFolder) ? await unitFolders(file) : null;
  const rows = new LineRows();
  /** -1: it is left out. */
  const numberOf = (path: string): number => {
    if (standardLibrary.test(path)) return -1;
    const [kind] = otherFiles.find(([, pattern]) => pattern.test(path)) ?? [];
    if (kind !== undefined) leftOut.add(kind, path);
    return kind === undefined ? rows.file(path) : -1;
  };
  for (const { at, version, paths, sequences } of tables) {
    const folder = version < 5 ? folders?.get(at) : '';
    const numbers: number[] = [];
    // The linker leaves the rows of code that it has dropped, from the address 0 on.
    for (const { rows: all, end } of sequences.filter(({ start }) => file.isCode(start))) {
      rows.endAt(end - file.entry);
      for (let row = 0; row < all.length; row += 3) {
        const [address = 0, path = 0, line = 0] = all.slice(row, row + 3);
        const number = (numbers[path] ??= numberOf(inFolder(folder, paths[path] ?? '<unknown>')));
        if (number >= 0 && address < end && file.isCode(address)) rows.add(address - file.entry, number, line);
      }
    }
  }
  return rows;
}

/** The functions that were compiled without debug information. */
export function withoutLines(
  { entry, isCode }: CodeFile,
  tables: readonly LineTable[],
  functions: readonly ProgramFunction[],
): readonly ProgramFunction[] {
  const all = tables.flatMap(({ sequences }) => sequences.filter(({ start, end }) => start < end && isCode(start)));
  all.sort((one, other) => one.start - other.start);
  const starts = all.map(({ start }) => start - entry);
  return functions.filter(
    ({ address, size }) => (all[lastAtMost(starts, address + size - 1)]?.end ?? 0) <= entry + address,
  );
}

/** The folder in which each line table was compiled, by its offset. */
async function unitFolders({ path, signal }: CodeFile): Promise<ReadonlyMap<number, string>> {
  const units: { table?: number; folder?: string }[] = [];
  const onLine = (line: string): void => {
    if (line.includes('Compilation Unit @')) units.push({});
    const [unit = {}] = units.slice(-1);
    const [, name, value = ''] = /DW_AT_(stmt_list|comp_dir) *:(?: \(.*?\):?)* (.*)/.exec(line) ?? [];
    if (name === 'stmt_list') unit.table = Number(value);
    if (name === 'comp_dir') unit.folder = value;
  };
  await binutils('readelf', { args: ['--wide', '--debug-dump=info', '--dwarf-depth=1', path], signal, onLine });
  return new Map(
    units.flatMap(({ table, folder }) => (table === undefined || folder === undefined ? [] : [[table, folder]])),
  );
}
