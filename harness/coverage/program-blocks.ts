import { isGoProgram, type ProgramFunction, programFunctions, type Sections, withSections } from '#simulator';
import { basicBlocks } from './basic-blocks.ts';
import { binutils } from './binutils.ts';
import { type Blocks, NotCoverable } from './blocks.ts';
import { type CodeFile, dwarfLines } from './dwarf-lines.ts';
import { goLines } from './go-lines.ts';

/** Texts in a program that tell that its own code is not the node's. V8 also copies its code, and would copy the breakpoints. */
const ofRuntimes = [
  'JLI_Launch',
  'JNI_CreateJavaVM',
  'Py_BytesMain',
  '_MEIPASS',
  'hostfxr_main',
  'v8::Isolate',
  '_ZN2v87Isolate',
];
const ofSelfChecks = ['FIPS integrity test failed', 'BORINGSSL_bcm_text_hash'];
/** The standard libraries of C++ and Rust, and what compilers add. */
const libraries =
  `std core alloc __gnu_cxx __cxxabiv1 __rustc gimli addr2line object miniz_oxide adler2? memchr rustc_demangle hashbrown
  panic_unwind compiler_builtins`.replaceAll(/\s+/g, '|');
const primitives = String.raw`\[|(?:[A-Z]|[iuf]\d+|[iu]size|str|char|bool|\(\))[ >]`;
const libraryName = new RegExp(
  `^(?:[<&*(]|mut |const |dyn )*(?:${libraries})::|^<(?:[&*]|mut |const )*(?:${primitives})|^(?:__|_start$|_Unwind_|_GLOBAL__|rust_(?:panic|eh_|begin_))`,
);
/** Parts that the compiler has split off. */
const splitName = /\.(?:cold|part)\b/;
/** readelf takes about a second for each 2 MB. */
const lineBytesMax = 64 * 2 ** 20;

/** The blocks of the program at `path`, outside its runtime and its standard library. @throws NotCoverable; the reason of `signal` */
export async function programBlocks(path: string, signal: AbortSignal): Promise<Blocks> {
  const blocks = isGoProgram(path) ? goBlocks(path) : await nativeBlocks(path, signal);
  if (blocks.count === 0) throw new NotCoverable('has no table of its functions');
  return blocks;
}

function goBlocks(path: string): Blocks {
  const main = programFunctions(path).functions.find(({ name }) => name === 'main.main')?.address;
  const { rows, functions } = read(path, (sections, entry) => goLines(sections, entry, main));
  return rows.blocks('go', functions);
}

async function nativeBlocks(path: string, signal: AbortSignal): Promise<Blocks> {
  const { entry, sections, has } = read(path, (all, at) => {
    const texts = ['.rodata', '.dynstr', '.comment'].flatMap((name) => all.get(name)?.bytes() ?? []);
    return { entry: at, sections: all, has: (text: string) => texts.some((bytes) => bytes.includes(text)) };
  });
  if (ofRuntimes.some(has)) throw new NotCoverable('contains an interpreter or a virtual machine');
  if (ofSelfChecks.some(has)) throw new NotCoverable('checks its own code');
  // Tables of jumps to libraries are no code of the program.
  const code = [...sections].flatMap(([name, section]) => (section.isCode && !name.includes('plt') ? section : []));
  const isCode = (at: number): boolean => code.some(({ address, size }) => at >= address && at < address + size);
  const file: CodeFile = { path, entry, isCode, signal };
  const language = has('/rustc/') ? 'rust' : 'c';
  const functions = await ownFunctions(file);
  const lineBytes = (sections.get('.debug_line') ?? sections.get('.zdebug_line'))?.size ?? 0;
  const rows = lineBytes > 0 && lineBytes <= lineBytesMax ? await dwarfLines(file) : null;
  if (rows?.isEmpty === false)
    return rows.blocks(
      language,
      functions.filter(({ name }) => !splitName.test(name)),
    );
  if (!sections.has('.symtab') && (language === 'rust' || !sections.has('.interp')))
    throw new NotCoverable('is stripped, so its code cannot be told from the standard library in it');
  const blocks = await basicBlocks(file, language, functions);
  return {
    ...blocks,
    functions: await demangled(
      blocks.functions.filter(({ name }) => !splitName.test(name)),
      signal,
    ),
  };
}

/** In ascending order, with one name for each. */
async function ownFunctions({ path, entry, isCode, signal }: CodeFile): Promise<readonly ProgramFunction[]> {
  const all = programFunctions(path).functions.toSorted((one, other) => one.address - other.address);
  // In a static program, the linker puts the C library last, and one of these first in it. Before the entry point, it mixes all.
  const isStatic = all.some(({ name }) => name === '__libc_start_main');
  const libraryAt = all.find(({ name }) => isStatic && ['__libc_start_main', 'call_fini'].includes(name))?.address;
  const distinct = all
    .filter(({ address }, place) => address !== all[place - 1]?.address && isCode(entry + address))
    .filter(({ name, address }) => libraryAt === undefined || name === 'main' || (address > 0 && address < libraryAt));
  return (await demangled(distinct, signal)).filter(({ name }) => !libraryName.test(name));
}

async function demangled<Named extends Readonly<{ name: string }>>(
  functions: readonly Named[],
  signal: AbortSignal,
): Promise<readonly Named[]> {
  const mangled = functions.map(({ name }) => name).filter((name) => /^_[ZR]\S+$/.test(name));
  if (mangled.length === 0) return functions;
  const lines: string[] = [];
  const args = ['--no-params', '--no-verbose'];
  await binutils('c++filt', {
    args,
    input: `${mangled.join('\n')}\n`,
    signal,
    onLine: (line) => void lines.push(line),
  });
  const names = new Map(
    mangled.map((name, place) => [name, `${lines[place] ?? name}${splitName.exec(name)?.[0] ?? ''}`]),
  );
  return functions.map((one) => ({ ...one, name: names.get(one.name) ?? one.name }));
}

function read<Result>(path: string, use: (sections: Sections, entry: number) => Result): Result {
  const result = withSections(path, use);
  if (result === null) throw new NotCoverable('has damaged tables');
  return result;
}
