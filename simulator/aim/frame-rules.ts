import { readFileSync } from 'node:fs';
import { firstWhere } from '#foundation';
import type { RemoteMemory } from '#simulator/tracer';
import { architecture } from '#simulator/tracer/architecture';
import { PT_GNU_EH_FRAME, PT_LOAD } from '#simulator/tracer/constants';
import { Elf64_Ehdr, Elf64_Phdr } from '#simulator/tracer/structures';
import { withSections } from '../code/elf-sections.ts';
import type { AddressSpace } from '../processes/process.ts';
import type { Thread } from '../processes/thread.ts';

/**
 * How to find the caller of a function. Its frame begins at `offset` above a register; `register` null: there is no caller that we can find.
 * `savedBaseAt` and `returnAt`: where the caller's frame pointer and the return address are, counted from there; null: still in their registers.
 */
export type FrameRule = Readonly<{
  register: 'stack' | 'frame' | null;
  offset: number;
  savedBaseAt: number | null;
  returnAt: number | null;
}>;

/** The rule of a function that keeps a frame pointer. */
export const framePointerRule: FrameRule = { register: 'frame', offset: 16, savedBaseAt: -16, returnAt: -8 };

const { dwarf } = architecture;
/** The layouts of `.eh_frame_hdr` and of an entry of `.eh_frame` with 32-bit numbers. No C header has them. */
const index = { header: '011b033b', count: 8, rows: 12, rowBytes: 8 } as const;
const entry = { common: 4, start: 8, size: 12 } as const;
const entryBytesMax = 2 ** 16;

/** The index of the table for the code from `from` to `to`. */
type Table = Readonly<{ from: number; to: number; at: number }>;

/** Finding a table costs several times as much as finding a rule in it. */
const tablesBySpace = new WeakMap<AddressSpace, readonly Table[]>();

/**
 * The rule at an instruction of a program or library. It comes from the table for exceptions, which C, C++ and Rust have in memory even
 * without frame pointers and debug information. Null: no table has the address.
 */
export function frameRuleAt(thread: Thread, address: number): FrameRule | null {
  const { tid, memory, process } = thread;
  const tables = tablesBySpace.get(process.space) ?? [];
  const known = tables.find(({ from, to }) => from <= address && address < to);
  const rule = known && ruleOfEntry(memory, indexedEntry(memory, known.at, address), address);
  // Without a rule, another library may have taken the place of the known one.
  if (rule) return rule;
  const table = tableOf(readFileSync(`/proc/${tid}/maps`, 'latin1'), memory, address);
  if (table === null) return ruleOfEntry(memory, searchedEntry(thread, address), address);
  tablesBySpace.set(process.space, [table, ...tables.filter((one) => one !== known)]);
  return ruleOfEntry(memory, indexedEntry(memory, table.at, address), address);
}

function ruleOfEntry(memory: RemoteMemory, entryAt: number | null, address: number): FrameRule | null {
  if (entryAt === null) return null;
  const distance = address - (entryAt + entry.start + memory.readInt(entryAt + entry.start));
  if (distance < 0 || distance >= memory.readInt(entryAt + entry.size)) return null;
  const recordAt = (at: number): Buffer => memory.read(at + 4, Math.min(entryBytesMax, memory.readInt(at) >>> 0));
  return ruleIn(recordAt(entryAt + entry.common - memory.readInt(entryAt + entry.common)), recordAt(entryAt), distance);
}

/** The last entry that begins at or before the address. */
function indexedEntry(memory: RemoteMemory, table: number, address: number): number | null {
  if (memory.read(table, 4).toString('hex') !== index.header) return null;
  const field = (row: number, at: number): number =>
    table + memory.readInt(table + index.rows + index.rowBytes * row + at);
  return field(firstWhere(1, memory.readInt(table + index.count), (row) => field(row, 0) > address) - 1, 4);
}

/** A static program may have no index. It then lies at fixed addresses. */
function searchedEntry({ tid }: Thread, address: number): number | null {
  const table = withSections(`/proc/${tid}/exe`, (sections) => {
    const section = sections.get('.eh_frame');
    return section === undefined ? null : { address: section.address, bytes: section.bytes() };
  });
  if (table === null) return null;
  const { bytes } = table;
  for (let at = 0; at + entry.size + 4 <= bytes.length; at += 4 + bytes.readUInt32LE(at)) {
    const distance = address - (table.address + at + entry.start + bytes.readInt32LE(at + entry.start));
    const isOwn =
      bytes.readInt32LE(at + entry.common) !== 0 && distance >= 0 && distance < bytes.readInt32LE(at + entry.size);
    if (isOwn) return table.address + at;
  }
  return null;
}

/** Where the file that is mapped at `address` has the index of its table. */
function tableOf(maps: string, memory: RemoteMemory, address: number): Table | null {
  const mappings = [...maps.matchAll(/^(\w+)-(\w+) \S+ (\w+) (\S+ [1-9]\d*)/gm)].map(([, from, to, offset, file]) => ({
    from: Number(`0x${from}`),
    to: Number(`0x${to}`),
    isFirst: Number(`0x${offset}`) === 0,
    file,
  }));
  const own = mappings.find(({ from, to }) => from <= address && address < to);
  const base = mappings.findLast(({ from, isFirst, file }) => from <= address && isFirst && file === own?.file)?.from;
  if (own === undefined || base === undefined) return null;
  const headersAt = base + memory.get(Elf64_Ehdr.e_phoff, base);
  const headers = Array.from(
    { length: memory.get(Elf64_Ehdr.e_phnum, base) },
    (_, at) => headersAt + Elf64_Phdr.sizeof * at,
  );
  const [first, table] = [PT_LOAD, PT_GNU_EH_FRAME].map((type) =>
    headers.find((at) => memory.get(Elf64_Phdr.p_type, at) === type),
  );
  if (first === undefined || table === undefined) return null;
  const fileAt = memory.get(Elf64_Phdr.p_vaddr, first) - memory.get(Elf64_Phdr.p_offset, first);
  return { from: own.from, to: own.to, at: base - fileAt + memory.get(Elf64_Phdr.p_vaddr, table) };
}

/** Runs the instructions of a common entry and of a function's own, until `distance` from its start. The records lack their lengths. */
function ruleIn(common: Buffer, own: Buffer, distance: number): FrameRule {
  const afterName = common.indexOf(0, 5) + 1;
  const hasExtras = common.toString('latin1', 5, 6) === 'z';
  const [head, body] = [new Numbers(common, afterName), new Numbers(own, 12)];
  const [codeUnit, dataUnit] = [head.unsigned(), head.signed()];
  head.unsigned(); // the register of the return address
  for (const record of hasExtras ? [head, body] : []) record.skipBlock();
  let rule: FrameRule = { register: null, offset: 0, savedBaseAt: null, returnAt: null };
  let at = 0;
  const remembered: FrameRule[] = [];
  const change = (part: Partial<FrameRule>): void => void (rule = { ...rule, ...part });
  const named = (number: number): FrameRule['register'] =>
    number === dwarf.stack ? 'stack' : number === dwarf.frame ? 'frame' : null;
  const save = (register: number, units: number | null): void => {
    const savedAt = units === null ? null : units * dataUnit;
    if (register === dwarf.frame) change({ savedBaseAt: savedAt });
    if (register === dwarf.returnAddress) change({ returnAt: savedAt });
  };
  for (const code of [head, body]) {
    while (!code.isOver && at <= distance) {
      const op = code.fixed(1);
      const low = op & 0x3f;
      if (op >= 0xc0)
        save(low, null); // restore
      else if (op >= 0x80)
        save(low, code.unsigned()); // offset
      else if (op >= 0x40)
        at += low * codeUnit; // advance_loc
      else if (op >= 0x02 && op <= 0x04)
        at += code.fixed(2 ** (op - 2)) * codeUnit; // advance_loc1, 2 and 4
      else if (op === 0x05)
        save(code.unsigned(), code.unsigned()); // offset_extended
      else if (op === 0x11)
        save(code.unsigned(), code.signed()); // offset_extended_sf
      else if (op === 0x06 || op === 0x08)
        save(code.unsigned(), null); // restore_extended, same_value
      else if (op === 0x0a)
        remembered.push(rule); // remember_state
      else if (op === 0x0b)
        rule = remembered.pop() ?? rule; // restore_state
      else if (op === 0x0c)
        change({ register: named(code.unsigned()), offset: code.unsigned() }); // def_cfa
      else if (op === 0x0d)
        change({ register: named(code.unsigned()) }); // def_cfa_register
      else if (op === 0x0e)
        change({ offset: code.unsigned() }); // def_cfa_offset
      else if (op === 0x2e)
        code.unsigned(); // GNU_args_size
      else if (op === 0x2d)
        continue; // negate_ra_state, for a signed return address
      else if (op === 0x09)
        code.skipNumbers(2); // register
      // `undefined` for the return address marks the outermost frame. Expressions occur only in signal frames and realigned stacks.
      else if (op === 0x07 ? code.unsigned() === dwarf.returnAddress : op !== 0) return { ...rule, register: null };
    }
  }
  return rule;
}

/** Reads DWARF's numbers. After the end they are 0. */
class Numbers {
  readonly #bytes: Buffer;
  #at: number;

  constructor(bytes: Buffer, at: number) {
    this.#bytes = bytes;
    this.#at = at;
  }

  get isOver(): boolean {
    return this.#at >= this.#bytes.length;
  }

  fixed(size: number): number {
    this.#at += size;
    return this.#at > this.#bytes.length ? 0 : this.#bytes.readUIntLE(this.#at - size, size);
  }

  unsigned(): number {
    const byte = this.fixed(1);
    return byte < 0x80 ? byte : byte - 0x80 + 0x80 * this.unsigned();
  }

  signed(): number {
    const byte = this.fixed(1);
    return byte < 0x80 ? byte - 2 * (byte & 0x40) : byte - 0x80 + 0x80 * this.signed();
  }

  skipNumbers(count: number): void {
    for (let done = 0; done < count; done++) this.unsigned();
  }

  skipBlock(): void {
    const length = this.unsigned();
    this.#at += length;
  }
}
