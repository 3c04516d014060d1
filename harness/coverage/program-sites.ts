import { open } from 'node:fs/promises';
import { serialize } from 'node:v8';
import { fileHash } from '#foundation';
import {
  functionName,
  isMinor,
  isOfLibrary,
  namedFunctions,
  type ProgramFunction,
  programFunctions,
  SITE,
  type SiteList,
  type SitesQuestion,
  withSections,
} from '#simulator';
import { architecture } from '#simulator/tracer/architecture';
import { binutils } from './binutils.ts';
import { NotCoverable } from './blocks.ts';
import { cachedList } from './cached-blocks.ts';
import { type FoundSite, functionSites, type Instruction } from './function-sites.ts';
import { refuseBreakpoints } from './program-blocks.ts';

/** Raise it when a program gets other sites. */
const sitesVersion = 1;
/** A call of objdump takes as long as it needs for `gapBytes` of code. `bytesMax` keeps each call far below its time limit. */
const ranges = { gapBytes: 2 ** 17, bytesMax: 2 ** 24 } as const;
/** The C library of a static program, allocators, and the runtimes of sanitizers. */
const runtimeNames =
  /^(?:__(?!gnu_cxx)|_(?:IO|int|dl|nl|Unwind)_|pthread_|(?:_rjem_)?je_|mi_|tc_|tcmalloc::|(?:m|c|re)alloc$|c?free$)/;
const none = {
  isGo: false,
  offsets: new Uint32Array(),
  traits: new Uint8Array(),
  names: [],
  firsts: new Uint32Array(),
};

/** By `SitesQuestion.file`. */
const answers = new Map<string, Buffer>();

/** The serialized `SiteList` of a program or library. It is kept in the user's cache. @throws the reason of `signal` */
export async function programSites({ path, file }: SitesQuestion, signal: AbortSignal): Promise<Buffer> {
  const known = answers.get(file);
  if (known !== undefined) return known;
  const hash = (await fileHash(path)) ?? '';
  // objdump cannot follow the links of another namespace.
  await using opened = await open(path);
  const listed = cachedList(`${hash}-sites-${sitesVersion}`, () =>
    listSites(`/proc/${process.pid}/fd/${opened.fd}`, signal),
  );
  const sites = await listed.catch((error: unknown) => {
    if (error instanceof NotCoverable) return { ...none, problem: error.message };
    throw error;
  });
  const answer = serialize({ ...sites, build: hash.slice(0, 8) } satisfies SiteList);
  answers.set(file, answer);
  return answer;
}

/** @throws NotCoverable */
async function listSites(path: string, signal: AbortSignal): Promise<Omit<SiteList, 'build'>> {
  const { functions: all, isGo, at } = programFunctions(path);
  const tables = withSections(path, (sections, entry) => {
    if (!isGo) refuseBreakpoints(sections);
    const symbols = new Map(namedFunctions(sections).map(({ address, name }) => [address, name]));
    return { entry, symbols, text: sections.get('.text') };
  });
  if (tables?.text === undefined || all.length === 0) throw new NotCoverable('has no table of its functions');
  const { entry, symbols, text } = tables;
  const functions = all
    .filter((one) => at(one.address) === one)
    .map(({ name, address, size }) => ({
      // The node chose the names, and they end up in a terminal and in lists with commas.
      name: functionName(symbols.get(entry + address) ?? name, isGo).replaceAll(/[\p{Cc},]/gu, '?'),
      address: entry + address,
      size,
    }))
    .filter(({ address, size }) => address >= text.address && address + size <= text.address + text.size)
    // In C++ and Rust, the program's own code is often inlined into a function of the library.
    .filter((one) => !(isGo ? isOfLibrary(one.name, isGo) || isMinor(one) : runtimeNames.test(one.name)))
    .toSorted((one, other) => one.address - other.address);
  const context = { ...architecture, isGo, nameAt: (address: number) => symbols.get(address) };
  const found: (ProgramFunction & Readonly<{ sites: readonly FoundSite[] }>)[] = [];
  for (const near of nearFunctions(functions))
    await disassemble(path, near, signal, (one, instructions) => {
      const sites = functionSites(instructions, context);
      if (sites.length > 0) found.push({ ...one, sites });
    });
  // A check and its act often lie in two calls, each of which takes the lock.
  const syncing = new Set<number | null>(
    found
      .filter(({ sites }) => sites.some(({ traits }) => (traits & SITE.beforeSync) !== 0))
      .map(({ address }) => address),
  );
  const sites = found.flatMap((one) => one.sites);
  let count = 0;
  return {
    isGo,
    offsets: Uint32Array.from(sites, ({ address }) => address - text.address + text.at),
    traits: Uint8Array.from(sites, ({ traits, callee }) => traits | (syncing.has(callee) ? SITE.afterSync : 0)),
    names: found.map(({ name }) => name),
    firsts: Uint32Array.from(found, (one) => (count += one.sites.length) - one.sites.length),
  };
}

/** Groups the functions that one call of objdump reads. */
function nearFunctions(functions: readonly ProgramFunction[]): readonly (readonly ProgramFunction[])[] {
  let [start, end] = [0, Number.NEGATIVE_INFINITY];
  const groups = Map.groupBy(functions, ({ address, size }) => {
    if (address - end > ranges.gapBytes || address - start > ranges.bytesMax) start = address;
    end = address + size;
    return start;
  });
  return [...groups.values()];
}

/** Leaves out a function at whose address objdump has begun no instruction. */
async function disassemble(
  path: string,
  functions: readonly ProgramFunction[],
  signal: AbortSignal,
  take: (one: ProgramFunction, instructions: readonly Instruction[]) => void,
): Promise<void> {
  const endOf = (one?: ProgramFunction): number =>
    one === undefined ? Number.POSITIVE_INFINITY : one.address + one.size;
  let next = 0;
  let instructions: Instruction[] = [];
  const finish = (): void => {
    const one = functions[next++];
    if (one !== undefined && one.address === instructions[0]?.address) take(one, instructions);
    instructions = [];
  };
  const onLine = (line: string): void => {
    const colon = line.indexOf(':\t');
    if (colon < 0) return;
    const address = Number.parseInt(line, 16);
    while (address >= endOf(functions[next])) finish();
    if (address >= (functions[next]?.address ?? 0)) instructions.push({ address, text: line.slice(colon + 2) });
  };
  const range = [`--start-address=${functions[0]?.address}`, `--stop-address=${endOf(functions.at(-1))}`];
  await binutils('objdump', {
    args: ['--disassemble', '--disassemble-zeroes', '--no-show-raw-insn', ...range, path],
    signal,
    onLine,
  });
  finish();
}
