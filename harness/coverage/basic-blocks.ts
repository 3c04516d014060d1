import { lastAtMost, type ProgramFunction } from '#simulator';
import { architecture } from '#simulator/tracer/architecture';
import { binutils } from './binutils.ts';
import type { Blocks } from './blocks.ts';
import type { CodeFile } from './dwarf-lines.ts';

/** A function, while its instructions are read. Addresses are counted from the entry point. */
type Reading = {
  name: string;
  readonly address: number;
  readonly size: number;
  readonly instructions: Set<number>;
  readonly starts: Set<number>;
  isDamaged: boolean;
};

/** objdump reads about 2 MB of code a second. */
export const codeBytesMax: number = 24 * 2 ** 20;
const { disassembly } = architecture;

/** The basic blocks of functions, for a program without lines. `functions` ascend, and do not overlap. @throws NotCoverable */
export async function basicBlocks(
  file: CodeFile,
  language: Blocks['language'],
  functions: readonly ProgramFunction[],
): Promise<Blocks> {
  const isLarge = functions.reduce((sum, { size }) => sum + size, 0) > codeBytesMax;
  const found = isLarge
    ? functions.map(({ name, address }) => ({ name, starts: [address] }))
    : await blockStarts(file, functions);
  const addresses = Int32Array.from(found.flatMap(({ starts }) => starts));
  return {
    unit: isLarge ? 'function' : 'block',
    language,
    count: addresses.length,
    addresses,
    blockAt: addresses.map((_, place) => place),
    lines: new Int32Array(),
    files: [],
    functions: found.map(({ name, starts }) => ({
      name,
      marks: [lastAtMost(addresses, starts[0] ?? 0)],
      size: starts.length,
    })),
  };
}

async function blockStarts(
  { path, entry, signal }: CodeFile,
  functions: readonly ProgramFunction[],
): Promise<readonly Readonly<{ name: string; starts: readonly number[] }>[]> {
  const found: { name: string; starts: readonly number[] }[] = [];
  const exported = new Map<number, string>();
  let next = 0;
  let reading: Reading | null = null;
  let followsJump = false;
  const finish = ({ name, address, instructions, starts, isDamaged }: Reading): void => {
    // Data between the instructions, or a jump into one: then only the entry is sure to be code.
    const isSure = !isDamaged && [...starts].every((start) => instructions.has(start));
    found.push({ name, starts: isSure ? [...starts].toSorted((one, other) => one - other) : [address] });
  };
  const onLine = (line: string): void => {
    const [, at, label, text = ''] = /^ *([\da-f]+)(?: <([^+-]+?)(?:@@.*)?>:$|:\t(.*))/.exec(line) ?? [];
    if (at === undefined) return;
    const address = Number.parseInt(at, 16) - entry;
    if (label !== undefined) return void (label.startsWith('.') || exported.set(address, label));
    if (reading !== null && address >= reading.address + reading.size) {
      finish(reading);
      reading = null;
    }
    while ((functions[next]?.address ?? address) < address) next += 1;
    const begun = functions[next];
    if (begun?.address === address) {
      const name = begun.name.startsWith('0x') ? (exported.get(address) ?? begun.name) : begun.name;
      reading = { ...begun, name, instructions: new Set(), starts: new Set([address]), isDamaged: false };
      followsJump = false;
    }
    if (reading === null) return;
    const instruction = text.replace(disassembly.prefixes, '');
    reading.instructions.add(address);
    reading.isDamaged ||= disassembly.data.test(instruction);
    if (disassembly.padding.test(instruction)) return;
    if (followsJump) reading.starts.add(address);
    followsJump = disassembly.endsBlock.test(instruction);
    const target = Number.parseInt(disassembly.target.exec(instruction)?.[1] ?? '', 16) - entry;
    if (target >= reading.address && target < reading.address + reading.size) reading.starts.add(target);
  };
  await binutils('objdump', {
    args: ['--disassemble', '--disassemble-zeroes', '--no-show-raw-insn', path],
    signal,
    onLine,
  });
  if (reading !== null) finish(reading);
  return found;
}
