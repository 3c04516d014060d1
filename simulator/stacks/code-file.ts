import { spawnSync } from 'node:child_process';
import { basename } from 'node:path';
import { helperProgram } from '#foundation';
import { interpreters, isOfLibrary, isWrapper } from '../aim/own-functions.ts';
import { withSections } from '../code/elf-sections.ts';
import { functionName } from '../code/function-name.ts';
import { goLibrary, namedFunctions } from '../code/program-functions.ts';
import type { StackFrame } from '../protocol.ts';

/** `isOwn`: it belongs to no runtime and no standard library. */
export type NamedFrame = StackFrame & Readonly<{ isOwn: boolean }>;

/** `hasGoLines`: whether Go gets its lines and inlined functions too. Crashes are known by their stacks without those (default: false). */
export type Naming = Readonly<{ hasGoLines?: boolean }>;

export const runtimeFiles: RegExp =
  /^(?:ld|lib(?:c|m|dl|rt|pthread|gcc_s|stdc\+\+|c\+\+(?:abi)?|unwind|(?:a|t|l|ub)san|std|ffi|jvm|jli|java|nio|net|node|coreclr|(?:python|ruby|perl)\d*))[-.]/;
/** The parts of the C library and of Rust's runtime that a static program has on the stack of a crash or a wait. */
const runtimeFunctions =
  /^(?:__|_(?:IO|int|dl|Unwind)_|pthread_|futex_|rust_(?:panic|begin_unwind)|panic_(?:abort|unwind)::|(?:_start|_?[eE]xit|abort|raise|gsignal|kill|c?free|(?:m|c|re)alloc|malloc_printerr|(?:mem|strn?)(?:cpy|move|set|cmp|len)|start_thread|clone3?|syscall|read|write|execute_native_thread_routine|libc_start_main_stage2)$)/;
const runtimeSources = /\/include\/(?:c\+\+|(?:[\w-]+\/)?bits)\/|^\/rustc\//;
const linesTimeoutMs = 60_000;

/** A program or library that a stack leads through. It stays open, because its functions are named only after the run, and only if that has failed. */
export class CodeFile {
  /** The offsets that stacks have. All of them are named at once. */
  readonly offsets: Set<number> = new Set();
  readonly #descriptor: number;
  readonly #name: string;
  readonly #hasGoLines: boolean;
  #frames: ReadonlyMap<number, readonly NamedFrame[]> | null = null;

  constructor(descriptor: number, path: string, { hasGoLines = false }: Naming = {}) {
    this.#hasGoLines = hasGoLines;
    this.#descriptor = descriptor;
    // The simulator's copy of a library has a hash before its name.
    this.#name = basename(path).replace(/^[\da-f]{8}-/, '');
  }

  /** The function at an offset, after those that the compiler has inlined there. */
  framesAt(offset: number): readonly NamedFrame[] {
    if (interpreters.test(this.#name)) return [];
    this.#frames ??= this.#named() ?? new Map();
    return this.#frames.get(offset) ?? [{ name: null, file: this.#name, isOwn: true }];
  }

  #named(): ReadonlyMap<number, readonly NamedFrame[]> | null {
    return withSections(`/proc/self/fd/${this.#descriptor}`, (sections) => {
      const [isGo, isRuntime] = [sections.has('.go.buildinfo'), runtimeFiles.test(this.#name)];
      const functions = namedFunctions(sections);
      const code = [...sections.values()].filter(({ isCode }) => isCode);
      const addresses = Array.from(this.offsets, (offset) => {
        const part = code.find(({ at, size }) => offset >= at && offset < at + size);
        return part === undefined ? 0 : part.address + offset - part.at;
      });
      const lines =
        sections.has('.debug_line') && (!isGo || this.#hasGoLines) && !isRuntime
          ? sourceLines(this.#descriptor, addresses)
          : [];
      const frameOf = ({ symbol, path = '', line = 0 }: SourceLine): NamedFrame => {
        // The node chose the names, and they end up in a terminal.
        const [name = '', file = ''] = [functionName(symbol, isGo), basename(path)].map((text) =>
          text.replaceAll(/\p{Cc}/gu, '?'),
        );
        const isForeign =
          isRuntime ||
          isOfLibrary(name, isGo) ||
          runtimeSources.test(path) ||
          (isGo ? goLibrary : runtimeFunctions).test(name);
        return { name, ...(line > 0 && { file, line }), isOwn: !isForeign && !isWrapper({ name }) };
      };
      return new Map(
        Array.from(this.offsets, (offset, place): [number, readonly NamedFrame[]] => {
          const [at = 0, found = []] = [addresses[place], lines[place]];
          const symbol = functions.findLast(({ address, size }) => address <= at && at < address + size)?.name;
          if (symbol === undefined) return [offset, [{ name: null, file: this.#name, isOwn: !isRuntime }]];
          return [offset, [...found.slice(0, -1), { ...found.at(-1), symbol }].map(frameOf)];
        }),
      );
    });
  }
}

type SourceLine = Readonly<{ symbol: string; path?: string; line?: number }>;

/** For each address, its inlined functions and then the one around them. Empty: the machine lacks binutils. */
function sourceLines(descriptor: number, addresses: readonly number[]): readonly (readonly SourceLine[])[] {
  // Each is asked twice. At first, addr2line gives an inlined static function of C++ the name of the function around it.
  const asked = [...addresses, ...addresses].map((at) => at.toString(16));
  const { status, stdout } = spawnSync(helperProgram('addr2line'), ['-afi', '-e', '/proc/self/fd/3', ...asked], {
    stdio: ['ignore', 'pipe', 'ignore', descriptor],
    // oxlint-disable-next-line eslint/no-restricted-properties -- without the PATH, only /usr/bin and /bin are searched
    env: { LC_ALL: 'C', PATH: process.env['PATH'] },
    encoding: 'utf8',
    timeout: linesTimeoutMs,
    maxBuffer: 2 ** 26,
  });
  const answers = status === 0 ? stdout.split(/^0x\w+\n/m).slice(1 + addresses.length) : [];
  return answers.map((answer) =>
    Array.from(answer.matchAll(/^(.+)\n(.*):(\d*).*\n/gm), ([, symbol = '', path = '', line]) => ({
      // A template without a symbol of its own is given with its arguments.
      symbol: symbol.replace(/<.*/, ''),
      path,
      line: Number(line),
    })),
  );
}
