import { lastAtMost, type ProgramFunction } from '#simulator';

/**
 * The parts of a program that are reached or not, numbered from 0. A block is a source line with all its copies; without lines a basic block;
 * and in a very large program without lines a function.
 */
export type Blocks = Readonly<{
  unit: 'line' | 'block' | 'function';
  language: 'go' | 'rust' | 'c' | 'jvm';
  count: number;
  /** Starts of instructions, counted from the entry point. They ascend, and one may come twice. A JVM program has those of `lineAddress`. */
  addresses: Int32Array;
  /** The block of each address. */
  blockAt: Int32Array;
  /** The line of each block; empty: they are not known. */
  lines: Int32Array;
  /** The addresses at which code with lines ends, in ascending order. The code after one may have none (default: they are not known). */
  ends?: Int32Array;
  files: readonly SourceFile[];
  functions: readonly BlockFunction[];
  /** The path of the file in which it begins (default: that of the function `main`). */
  mainFile?: string;
}>;

/** `leftOut`: phrases for the code that has no blocks. `uncompared`: those that a comparison of builds leaves out too (default: none). */
export type ProgramBlocks = Blocks & Readonly<{ leftOut: readonly string[]; uncompared?: readonly string[] }>;

/** It has the blocks from `first` to before `end`. */
export type SourceFile = Readonly<{ path: string; first: number; end: number }>;

/** It has run if one of the blocks `marks` has, of which the first is its start. `size`: the number of its blocks. */
export type BlockFunction = Readonly<{ name: string; marks: readonly number[]; size: number }>;

/** A program has no blocks. The message continues a sentence that begins with its name. */
export class NotCoverable extends Error {}

/** Two numbers share the 53 bits of one, so that a typed array can sort them. */
const lowPart = 2 ** 22;

/** Collects the rows of a line table. */
export class LineRows {
  readonly #paths = new Map<string, number>();
  readonly #addresses: number[] = [];
  readonly #places: number[] = [];
  readonly #ends: number[] = [];

  get isEmpty(): boolean {
    return this.#places.length === 0;
  }

  /** The number of a file, for `add`. */
  file(path: string): number {
    return this.#paths.get(path) ?? this.#paths.set(path, this.#paths.size).size - 1;
  }

  add(address: number, file: number, line: number): void {
    if (line <= 0 || line >= lowPart) return;
    this.#addresses.push(address);
    this.#places.push(file * lowPart + line);
  }

  /** The rows before this address say nothing about the code from there on. */
  endAt(address: number): void {
    this.#ends.push(address);
  }

  /** @throws NotCoverable */
  blocks(language: Blocks['language'], functions: readonly ProgramFunction[]): Blocks {
    const places = distinct(Float64Array.from(this.#places));
    if (places.length >= lowPart) throw new NotCoverable('has more than four million lines');
    const rows = distinct(
      Float64Array.from(this.#places).map(
        (place, row) => (this.#addresses[row] ?? 0) * lowPart + lastAtMost(places, place),
      ),
    );
    const addresses = new Int32Array(rows.map((row) => Math.floor(row / lowPart)));
    const blockAt = new Int32Array(rows.map((row, place) => row - (addresses[place] ?? 0) * lowPart));
    const files = Array.from(this.#paths, ([path, file]) => ({
      path,
      first: lastAtMost(places, file * lowPart) + 1,
      end: lastAtMost(places, (file + 1) * lowPart) + 1,
    }));
    const byStart = new Map<number, BlockFunction>();
    for (const { name, address, size } of functions) {
      const [from, to] = [address, address + size].map((limit) => lastAtMost(addresses, limit - 1) + 1);
      const inside = blockAt.subarray(from, to);
      const [start] = inside;
      if (start === undefined || byStart.has(start)) continue;
      const end = files[Math.floor((places[start] ?? 0) / lowPart)]?.end ?? 0;
      const own = [...new Set(inside.filter((block) => block >= start && block < end).toSorted())];
      // A copy that is inlined elsewhere may have no code for the first line.
      byStart.set(start, { name, marks: own.slice(0, 2), size: own.length });
    }
    return {
      unit: 'line',
      language,
      count: places.length,
      addresses,
      blockAt,
      lines: new Int32Array(places.map((place) => place % lowPart)),
      ends: Int32Array.from([...this.#ends, ...functions.map(({ address, size }) => address + size)]).sort(),
      files: files.filter(({ first, end }) => first < end),
      functions: [...byStart.values()],
    };
  }
}

function distinct(numbers: Float64Array): Float64Array {
  return numbers.sort().filter((value, place, all) => value !== all[place - 1]);
}
