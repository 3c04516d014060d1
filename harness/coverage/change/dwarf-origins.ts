import { normalize } from 'node:path';
import { orElse } from '#foundation';
import { functionName, lastAtMost } from '#simulator';
import { binutils } from '../binutils.ts';
import { standardLibrary } from '../dwarf-lines.ts';
import { lineTables } from '../line-tables.ts';
import { readSections } from '../program-blocks.ts';

export type Position = Readonly<{ file: string; line: number }>;

export type Origin = Readonly<{
  /** The own functions that are inlined at an address, the innermost first. Absent: the program does not tell. */
  inlined?: readonly string[];
  /** Their lines, and then that of the host. */
  sources: readonly Position[];
  line?: number;
}>;

/** Where the instructions at `addresses` come from. It leaves out those about which the program says nothing. @throws NotCoverable */
export async function dwarfOrigins(
  { path, signal }: Readonly<{ path: string; signal: AbortSignal }>,
  addresses: readonly number[],
): Promise<ReadonlyMap<number, Origin>> {
  const frames: Readonly<{ name: string; file: string; line: number }>[][] = [];
  const onLine = (text: string): void => {
    if (text.startsWith('0x')) frames.push([]);
    const [, name = '', file = '', line] = /^(?:0x\w+:| \(inlined by\)) (.*?) at (.*):(\d+|\?)/.exec(text) ?? [];
    frames.at(-1)?.push({ name: functionName(name, false), file: normalize(file), line: Number(line) });
  };
  const args = ['--addresses', '--functions', '--inlines', '--pretty-print', `--exe=${path}`];
  const input = addresses.map((address) => `${address.toString(16)}\n`).join('');
  await binutils('addr2line', { args, input, signal, onLine });
  const origins = new Map<number, Origin>();
  // addr2line names the wrong file for some code, as after -flto, and none with split DWARF.
  const positionAt = tablePositions(path);
  for (const [at, address] of addresses.entries()) {
    const told = frames[at] ?? [];
    const all = told.map((frame, depth) => (depth === 0 ? { ...frame, ...positionAt(address) } : frame));
    const own = all.filter(({ file }) => !standardLibrary.test(file));
    const inlined = own.filter((frame) => frame !== all.at(-1)).map(({ name }) => name);
    if (all.some(({ line }) => line > 0))
      origins.set(address, {
        ...(told.some(({ line }) => line > 0) && { inlined }),
        sources: own,
        ...(own[0] && { line: own[0].line }),
      });
  }
  return origins;
}

/** Looks addresses up in the line tables of a program. */
function tablePositions(path: string): (address: number) => Position | null {
  const tables = orElse(() => readSections(path, (sections) => lineTables(sections, { hasAllRows: true })), []);
  // Before DWARF 5, a table may lack the folder of its files.
  const all = tables
    .flatMap(({ paths, sequences, version }) =>
      sequences.map((one) => ({ ...one, version, paths, addresses: one.rows.filter((_, at) => at % 3 === 0) })),
    )
    .filter(({ start, end }) => start > 0 && start < end)
    .toSorted((one, other) => one.start - other.start);
  const starts = all.map(({ start }) => start);
  return (address) => {
    const one = all[lastAtMost(starts, address)];
    if (one === undefined || address >= one.end) return null;
    const row = 3 * lastAtMost(one.addresses, address);
    const [file = '', line = 0] = [one.paths[one.rows[row + 1] ?? -1], one.rows[row + 2]];
    return line > 0 && (one.version >= 5 || file.startsWith('/')) ? { file, line } : null;
  };
}
