import {
  functionName,
  isGoProgram,
  type ProgramFunction,
  programFunctions,
  type Sections,
  withSections,
} from '#simulator';
import { basicBlocks } from './basic-blocks.ts';
import { type Blocks, NotCoverable, type ProgramBlocks } from './blocks.ts';
import { type CodeFile, dwarfLines, withoutLines } from './dwarf-lines.ts';
import { goLines } from './go-lines.ts';
import { LeftOut } from './left-out.ts';
import { type LineTable, lineTables } from './line-tables.ts';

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
/** A method of a trait is named by its type, which is empty for a slice, a tuple or a pointer. */
const primitives = String.raw`[A-Z!]?|[iuf]\d+|[iu]size|str|char|bool|dyn|fn`;
const libraryName = new RegExp(
  `^(?:${libraries}|${primitives})::|^(?:__|[{]|_start$|call_weak_fn$|_Unwind_|_GLOBAL__|rust_(?:panic|eh_|begin_))`,
);
/** Parts that the compiler has split off. */
const splitName = /\.(?:cold|part)\b/;
/** A program in C++ may have namespaces with the names of Rust's libraries. */
const libraryNameInC = /^(?:std::|__|_start$|call_weak_fn$|_dl_|_Unwind_|_GLOBAL__)/;
const standardLibraries = /^lib(?:c|m|dl|rt|util|pthread|resolv|atomic|gcc_s|stdc\+\+|c\+\+\w*|unwind|\w+san)\./;

/** The blocks of the program at `path`, outside its runtime and its standard library. @throws NotCoverable; the reason of `signal` */
export async function programBlocks(path: string, signal: AbortSignal): Promise<ProgramBlocks> {
  const leftOut = new LeftOut();
  const blocks = isGoProgram(path) ? goBlocks(path, leftOut) : await nativeBlocks(path, leftOut, signal);
  if (blocks.count === 0) throw new NotCoverable('has no table of its functions');
  for (const name of readSections(path, (sections) => sections.get('.dynstr')?.bytes().toString().split('\0') ?? []))
    if (/^lib[^/:]+\.so[.\d]*$/.test(name) && !standardLibraries.test(name)) leftOut.add('shared', name);
  return { ...blocks, leftOut: leftOut.phrases(), uncompared: leftOut.phrases({ onlyForeign: true }) };
}

function goBlocks(path: string, leftOut: LeftOut): Blocks {
  const main = programFunctions(path).functions.find(({ name }) => name === 'main.main')?.address;
  const { rows, functions } = readSections(path, (sections, entry) => goLines(sections, entry, main, leftOut));
  return rows.blocks('go', functions);
}

/** Returns a test for the texts of a program that may get breakpoints. @throws NotCoverable for any other */
export function refuseBreakpoints(sections: Sections): (text: string) => boolean {
  const texts = ['.rodata', '.dynstr', '.comment'].flatMap((name) => sections.get(name)?.bytes() ?? []);
  const has = (text: string): boolean => texts.some((bytes) => bytes.includes(text));
  if (ofRuntimes.some(has)) throw new NotCoverable('contains an interpreter or a virtual machine');
  if (ofSelfChecks.some(has)) throw new NotCoverable('checks its own code');
  return has;
}

async function nativeBlocks(path: string, leftOut: LeftOut, signal: AbortSignal): Promise<Blocks> {
  const { entry, sections, has } = readSections(path, (all, at) => ({
    entry: at,
    sections: all,
    has: refuseBreakpoints(all),
  }));
  // Tables of jumps to libraries are no code of the program.
  const code = [...sections].flatMap(([name, section]) => (section.isCode && !name.includes('plt') ? section : []));
  const isCode = (at: number): boolean => code.some(({ address, size }) => at >= address && at < address + size);
  const file: CodeFile = { path, entry, isCode, signal };
  const language = has('/rustc/') ? 'rust' : 'c';
  const functions = ownFunctions(file, language);
  const tables = readableTables(path, leftOut);
  const rows = await dwarfLines(file, tables, leftOut);
  if (!rows.isEmpty) {
    const whole = wholeFunctions(functions);
    // The `main` of Rust is made by the compiler.
    for (const { name } of withoutLines(file, tables, whole))
      if (!name.startsWith('0x') && (language === 'c' || name !== 'main')) leftOut.add('withoutLines', name);
    return rows.blocks(language, whole);
  }
  if (!sections.has('.symtab') && (language === 'rust' || !sections.has('.interp')))
    throw new NotCoverable('is stripped, so its code cannot be told from the standard library in it');
  const blocks = await basicBlocks(file, language, functions);
  return { ...blocks, functions: wholeFunctions(blocks.functions) };
}

/** Without the parts that were split off, and with the names of the source in place of symbols. */
function wholeFunctions<One extends Readonly<{ name: string }>>(functions: readonly One[]): readonly One[] {
  return functions.flatMap((one) => (splitName.test(one.name) ? [] : { ...one, name: functionName(one.name, false) }));
}

/** Without lines, a program still has its basic blocks. */
function readableTables(path: string, leftOut: LeftOut): readonly LineTable[] {
  try {
    return readSections(path, (sections) => lineTables(sections));
  } catch (error) {
    if (!(error instanceof NotCoverable)) throw error;
    leftOut.addPhrase(`its lines, because it ${error.message}`);
    return [];
  }
}

/** In ascending order, with one symbol for each. */
export function ownFunctions(
  { path, entry, isCode }: CodeFile,
  language: Blocks['language'],
): readonly ProgramFunction[] {
  const all = programFunctions(path).functions.toSorted((one, other) => one.address - other.address);
  // In a static program, the linker puts the C library last, and one of these first in it. Before the entry point, it mixes all.
  const isStatic = all.some(({ name }) => name === '__libc_start_main');
  const libraryAt = all.find(({ name }) => isStatic && ['__libc_start_main', 'call_fini'].includes(name))?.address;
  const ofLibrary = language === 'rust' ? libraryName : libraryNameInC;
  return all
    .filter(({ address }, place) => address !== all[place - 1]?.address && isCode(entry + address))
    .filter(({ name, address }) => libraryAt === undefined || name === 'main' || (address > 0 && address < libraryAt))
    .filter(({ name }) => !ofLibrary.test(functionName(name, false)));
}

/** @throws NotCoverable */
export function readSections<Result>(path: string, use: (sections: Sections, entry: number) => Result): Result {
  const result = withSections(path, use);
  if (result === null) throw new NotCoverable('has damaged tables');
  return result;
}
