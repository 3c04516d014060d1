import {
  dataSymbols,
  functionName,
  goTable,
  lastAtMost,
  namedFunctions,
  type ProgramFunction,
  relocatedPointers,
  type Sections,
} from '#simulator';
import { NotCoverable } from '../blocks.ts';

/** `bytes`: only of constant data. */
type Region = Readonly<{ name: string; address: number; size: number; isCode: boolean; bytes: Buffer | null }>;

/** Linux loads no program below this address, so one that begins there can be loaded anywhere. */
const fixedAddressMin = 0x10000;

/** Tells what lies at an address of a program. Addresses are those of the file, and are not counted from the entry point. */
export class ProgramImage {
  readonly isGo: boolean;
  /** Whether a plain number may be an address. */
  readonly isFixed: boolean;
  /** In ascending order, with one symbol for each. */
  readonly functions: readonly ProgramFunction[];
  readonly functionAt: (address: number) => ProgramFunction | null;
  readonly variableAt: (address: number) => ProgramFunction | null;
  readonly regionAt: (address: number) => Region | null;
  readonly #pointers: ReadonlyMap<number, number>;

  /** @throws NotCoverable */
  constructor(sections: Sections) {
    this.isGo = sections.has('.go.buildinfo');
    if (!this.isGo && !sections.has('.symtab')) throw new NotCoverable('is stripped, so its functions have no names');
    const regions = [...sections]
      .filter(([name, { address, size }]) => address > 0 && size > 0 && name !== '.tbss')
      .map(([name, section]) => ({
        ...section,
        name,
        bytes: /^\.(?:rodata|data\.rel\.ro|go\.type|go\.func)$/.test(name) ? section.bytes() : null,
      }));
    this.isFixed = regions.every(({ address }) => address >= fixedAddressMin);
    this.functions = ascending(this.isGo ? goFunctions(sections) : namedFunctions(sections));
    this.functionAt = finder(this.functions);
    this.variableAt = finder(ascending(dataSymbols(sections)));
    this.regionAt = finder(ascending(regions));
    this.#pointers = relocatedPointers(sections);
  }

  /** It may be shorter than `size`. Empty: the address has no constant data. */
  constant(address: number, size: number): Buffer {
    const { bytes, address: start = 0 } = this.regionAt(address) ?? {};
    return bytes?.subarray(address - start, address - start + size) ?? Buffer.alloc(0);
  }

  /** The constant of 64 bits at an address; 0: there is none. */
  word(address: number): number {
    const bytes = this.constant(address, 8);
    return bytes.length < 8 ? 0 : Number(bytes.readBigUInt64LE());
  }

  /** Null: the address has no pointer into the program. */
  pointer(address: number): number | null {
    const target = this.isFixed ? this.word(address) : (this.#pointers.get(address) ?? 0);
    return this.regionAt(target) === null ? null : target;
  }

  /** The name of a symbol without the numbers that the compiler gives to copies and closures. */
  stableName(symbol: string): string {
    const name = functionName(symbol, this.isGo);
    return this.isGo ? name.replaceAll(/(\.(?:func|gowrap|deferwrap|stmp_)?)\d+\b/g, '$1') : name;
  }
}

function goFunctions(sections: Sections): readonly ProgramFunction[] {
  const { codeStart = 0, functions = [] } = goTable(sections) ?? {};
  if (codeStart === 0) throw new NotCoverable('does not say where its Go code begins');
  return functions.map(({ name, offset, size }) => ({ name, address: codeStart + offset, size }));
}

/** Of several names for one address, each build keeps the same. */
function ascending<One extends ProgramFunction>(all: readonly One[]): readonly One[] {
  return all
    .toSorted((one, other) => one.address - other.address || (one.name < other.name ? -1 : 1))
    .filter(({ address }, place, sorted) => address > 0 && address !== sorted[place - 1]?.address);
}

function finder<One extends ProgramFunction>(sorted: readonly One[]): (address: number) => One | null {
  const starts = sorted.map(({ address }) => address);
  return (address) => {
    const last = sorted[lastAtMost(starts, address)];
    return last !== undefined && address < last.address + last.size ? last : null;
  };
}
