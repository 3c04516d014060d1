import { statSync } from 'node:fs';
import { functionName, goLibrary, goTable, lastAtMost, type ProgramFunction, type Sections } from '#simulator';
import { codeBytesMax } from '../basic-blocks.ts';
import { binutils } from '../binutils.ts';
import { type Blocks, NotCoverable } from '../blocks.ts';
import { debugSection } from '../line-tables.ts';
import { ownFunctions, readSections } from '../program-blocks.ts';
import { dwarfOrigins, type Origin, type Position } from './dwarf-origins.ts';
import { atLine, type Instruction, instructionsOf } from './instructions.ts';
import { ProgramImage } from './program-image.ts';
import { SourceTexts } from './source-texts.ts';

/** A function as the linker sees it. `isOwn`: it is no part of a standard library, and no wrapper that the compiler has made. */
export type Compiled = Readonly<{ symbol: ProgramFunction; name: string; isOwn: boolean }>;

/** `owners`: the own functions of the source that it belongs to, from the innermost inlined one outwards. `sources`: its line in each, as far as known. */
export type OwnedInstruction = Instruction & Readonly<{ owners: readonly string[]; sources: readonly Position[] }>;

/** `knowsInlining`: whether the program tells which functions are inlined in it. */
export type Body = Compiled & Readonly<{ code: readonly OwnedInstruction[]; knowsInlining: boolean }>;

/** The machine code of one build of a program. */
export type Build = Readonly<{
  entry: number;
  image: ProgramImage;
  blocks: Blocks;
  isOptimized: boolean;
  /** It knows the functions in the `bodies` that were read. */
  texts: SourceTexts;
  functions: readonly Compiled[];
  /** The output of objdump for the function that begins at an address. */
  listing(address: number): string;
  instructions(one: Compiled): readonly Instruction[];
  /** It leaves out the addresses about which the program says nothing. */
  origins(addresses: readonly number[]): Promise<ReadonlyMap<number, Origin>>;
  bodies(some: readonly Compiled[]): Promise<readonly Body[]>;
  /** Whether its source has a function of this name, which may be inlined everywhere. */
  has(name: string): boolean;
}>;

/** What differs between the languages. */
type Source = Pick<Build, 'functions' | 'has' | 'origins'>;

/** Reads a program in C, C++ or Go. `folders` may have its sources. @throws NotCoverable; the reason of `signal` */
export async function readBuild(
  path: string,
  { blocks, folders }: Readonly<{ blocks: Blocks; folders: readonly string[] }>,
  signal: AbortSignal,
): Promise<Build> {
  const { entry, image, source } = readSections(path, (sections, at) => {
    const read = new ProgramImage(sections);
    const file = { path, entry: at, signal };
    return { entry: at, image: read, source: read.isGo ? goSource(sections, read) : cSource(sections, read, file) };
  });
  const { functions } = source;
  const listings = await disassembled(path, functions, signal);
  const names = new Set(functions.map(({ name }) => name));
  const listing = (address: number): string => listings.get(address) ?? '';
  const instructions = ({ symbol }: Compiled) => instructionsOf(image, symbol, listing(symbol.address));
  const texts = new SourceTexts(
    statSync(path).mtimeMs,
    blocks.files.map((file) => file.path),
    folders,
  );
  const isPlain =
    !image.isGo && isUnoptimized(functions.flatMap((one) => (one.isOwn ? listing(one.symbol.address) : [])));
  const bodies: Build['bodies'] = async (some) => {
    const codes = some.map(instructions);
    const origins = await source.origins(codes.flat().map(({ address }) => address));
    return some.map((one, at) => {
      const code = (codes[at] ?? []).map((instruction) => {
        const { inlined = [], sources = [], line } = origins.get(instruction.address) ?? {};
        const owners = one.isOwn ? [...inlined, one.name] : inlined;
        for (const [depth, { file }] of sources.entries()) texts.note(owners[depth] ?? '', file);
        return { ...(line === undefined ? instruction : atLine(instruction, line)), owners, sources };
      });
      return {
        ...one,
        code,
        knowsInlining: isPlain || code.some(({ address }) => origins.get(address)?.inlined !== undefined),
      };
    });
  };
  return {
    entry,
    image,
    blocks,
    isOptimized: !isPlain,
    texts,
    functions,
    listing,
    instructions,
    origins: (addresses) => source.origins(addresses),
    bodies,
    has: (name) => names.has(name) || source.has(name),
  };
}

/** Then nothing is inlined. Each function makes a frame, and those with arguments copy them into it. */
function isUnoptimized(listings: readonly string[]): boolean {
  const copying = listings.filter((text) => /^(?:.*\n){2,8}.*mov +%[er]di,-\w+\(%rbp\)/.test(text));
  return (
    4 * copying.length >= listings.length &&
    listings.every((text) => /^(?:.*\n)?.*push +%rbp\n.*mov +%rsp,%rbp/.test(text))
  );
}

async function disassembled(
  path: string,
  functions: readonly Compiled[],
  signal: AbortSignal,
): Promise<ReadonlyMap<number, string>> {
  const starts = functions.map(({ symbol }) => symbol.address);
  const ends = functions.map(({ symbol }) => symbol.address + symbol.size);
  const [start = 0, end = 0] = [starts[0], ends.at(-1)];
  if (end - start > codeBytesMax) throw new NotCoverable(`has more than ${codeBytesMax / 2 ** 20} MB of code`);
  const listings = new Map<number, string>();
  const lines: string[] = [];
  let at = 0;
  const finish = (): void => {
    const one = functions[at++];
    if (one !== undefined) listings.set(one.symbol.address, lines.splice(0).join('\n'));
  };
  const onLine = (line: string): void => {
    if (!line.includes(':\t')) return;
    const address = Number.parseInt(line, 16);
    while (address >= (ends[at] ?? Number.POSITIVE_INFINITY)) finish();
    if (address >= (starts[at] ?? end)) lines.push(line);
  };
  const range = [`--start-address=${start}`, `--stop-address=${end}`];
  await binutils('objdump', { args: ['--disassemble', '--no-show-raw-insn', ...range, path], signal, onLine });
  finish();
  return listings;
}

function goSource(sections: Sections, image: ProgramImage): Source {
  const { codeStart = 0, functions: all = [], hasName = () => false, inlining } = goTable(sections) ?? {};
  const inlinedIn = inlining?.() ?? null;
  const byAddress = new Map(all.map((one) => [codeStart + one.offset, one]));
  const isOwn = (name: string): boolean => !goLibrary.test(name) && !/^sync[./]/.test(name);
  return {
    functions: image.functions
      .filter(({ name }) => isOwn(name))
      .map((symbol) => ({
        symbol,
        name: functionName(symbol.name, true),
        isOwn:
          !/-fm$|wrap\d+$/.test(symbol.name) &&
          byAddress.get(symbol.address)?.files()[0]?.value?.endsWith('<autogenerated>') !== true,
      })),
    has: hasName,
    origins: async (addresses) => {
      const origins = new Map<number, Origin>();
      for (const [start, inside] of Map.groupBy(addresses, (address) => image.functionAt(address)?.address ?? 0)) {
        const one = byAddress.get(start);
        if (one === undefined || inlinedIn === null) continue;
        const [spans, paths, lines] = [inlinedIn(one), one.files(), one.lines()];
        const lineEnds = lines.map(({ end }) => start + end);
        const ends = spans.map(({ end }) => start + end);
        for (const address of inside) {
          const calls = spans[lastAtMost(ends, address) + 1]?.value ?? [];
          const names = calls.map(({ name }) => name);
          const offsets = [address - start, ...calls.map(({ callOffset }) => callOffset)];
          origins.set(address, {
            sources: offsets
              .filter((_, depth) => isOwn(names[depth] ?? one.name))
              .map((offset) => ({
                file: paths.find(({ end }) => offset < end)?.value ?? '',
                line: lines[lastAtMost(lineEnds, start + offset) + 1]?.value ?? 0,
              })),
            inlined: names.filter(isOwn).map((name) => functionName(name, true)),
          });
        }
      }
      return origins;
    },
  };
}

function cSource(
  sections: Sections,
  image: ProgramImage,
  file: Readonly<{ path: string; entry: number; signal: AbortSignal }>,
): Source {
  const own = new Set(ownFunctions({ ...file, isCode: () => true }, 'c').map(({ address }) => file.entry + address));
  const debugNames = debugSection(sections, 'str');
  return {
    functions: image.functions.map((symbol) => ({
      symbol,
      name: functionName(symbol.name, false),
      isOwn: own.has(symbol.address),
    })),
    has: (name) => debugNames.includes(`\0${name.replace(/.*::/, '')}\0`),
    origins: async (addresses) =>
      debugNames.length === 0 && !sections.has('.debug_line') ? new Map() : dwarfOrigins(file, addresses),
  };
}
