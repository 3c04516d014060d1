import { functionName } from '../code/function-name.ts';
import { type ProgramFunction, type ProgramFunctions, programOf } from '../code/program-functions.ts';
import type { AddressSpace, Process } from '../processes/process.ts';

/** Their functions say nothing about the program that they run. */
export const interpreters: RegExp =
  /^(?:java|node|nodejs|bun|deno|python|pypy|ruby|perl|php|lua|luajit|beam\.smp|dotnet|mono|sh|bash|dash|busybox)[\d.]*$/;
/** The standard libraries of C++ and Rust, and the usual runtimes. */
const libraries =
  /^(?:std|__gnu_cxx|core|alloc|hashbrown|tokio|futures\w*|mio|boost|absl)::|^(?:operator|[A-Z])(?:::|$)/;
/** The part of the C library that a static program has on the stack of a call to the disk, and names that are reserved or made up. */
const cLibrary =
  /^(?:_|0x|(?:f?(?:data)?sync|p?writev?\d*|f?open(?:at)?\d*|creat\d*|mkstemp\d*|rename(?:at2?)?|unlink(?:at)?|remove|f?truncate\d*|(?:posix_)?fallocate\d*|f(?:write|flush|close|putc|puts)|v?[fd]?printf\w*|new_do_write|start_thread|clone3?|exit|syscall|libc_start_main_stage2|(?:de)?register_tm_clones|frame_dummy)$)/;
/** Go's locks, its extended library, and the usual packages for transport, metrics and logs. */
const goLibraries =
  /^sync[./]|(?:^|\/)(?:golang\.org\/x|google\.golang\.org|go\.uber\.org|go\.opentelemetry\.io|github\.com\/(?:prometheus|grpc-ecosystem|(?:gogo|golang)\/protobuf))\//;
/** Code that a tool has written: protocol buffers and initialisers. */
const generated = /(?:pb|proto)(?:\/gw)?\.[^/]*$|\.init(?:\.|$)|\.glob\.|\.XXX_|::drop_in_place/;

/** Go makes these for `go`, `defer`, and a method that is used as a value. */
const wrappers = /-fm$|(?:\.(?:go|defer)wrap|·dwrap·)\d+$/;

/** A function of the program itself, and not of its runtime or standard library. For a method of a JVM, `address` is the id of a probe. */
export type OwnFunction = Readonly<{ name: string; address: number; size: number; isMinor?: boolean }>;

const byProgram = new WeakMap<ProgramFunctions, OwnFunctions>();
const bySpace = new WeakMap<AddressSpace, OwnFunctions>();

/** The functions that places can name. A program without symbols has none. */
export class OwnFunctions {
  readonly isGo: boolean;
  readonly #program: ProgramFunctions;
  readonly #named = new Map<ProgramFunction, OwnFunction | null>();
  #entries: readonly OwnFunction[] | null = null;

  static of(process: Process): OwnFunctions {
    const known = bySpace.get(process.space);
    if (known !== undefined) return known;
    const program = interpreters.test(process.name) ? none : programOf(process);
    const own = byProgram.get(program) ?? new OwnFunctions(program);
    byProgram.set(program, own);
    bySpace.set(process.space, own);
    return own;
  }

  private constructor(program: ProgramFunctions) {
    this.#program = program;
    this.isGo = program.isGo;
  }

  get isEmpty(): boolean {
    return this.#program.functions.length === 0 || this.#program.functions[0]?.name.startsWith('0x') === true;
  }

  /** The functions that are entered at their address, in its order. A cold part is only jumped to. */
  get entries(): readonly OwnFunction[] {
    this.#entries ??= this.#program.functions
      .filter((one) => this.#program.at(one.address) === one && (this.isGo || !/\.(?:cold|part)\b/.test(one.name)))
      .flatMap((one) => this.#own(one) ?? [])
      .toSorted((one, other) => one.address - other.address);
    return this.#entries;
  }

  /** `address` is counted from the entry point. */
  at(address: number): OwnFunction | null {
    const found = this.#program.at(address);
    return found === null ? null : this.#own(found);
  }

  #own(found: ProgramFunction): OwnFunction | null {
    const known = this.#named.get(found);
    if (known !== undefined) return known;
    const name = functionName(found.name, this.isGo).replaceAll(/\p{Cc}/gu, '?');
    const isForeign = isOfLibrary(name, this.isGo) || (!this.isGo && cLibrary.test(name));
    const own = isForeign ? null : { name, address: found.address, size: found.size };
    this.#named.set(found, own);
    return own;
  }
}

/** Whether a hunt should not spend faults on its entry. */
export function isMinor(own: OwnFunction): boolean {
  return own.isMinor ?? (generated.test(own.name) || isWrapper(own));
}

export function isOfLibrary(name: string, isGo: boolean): boolean {
  return (isGo ? goLibraries : libraries).test(name);
}

export function isWrapper({ name }: Pick<OwnFunction, 'name'>): boolean {
  return wrappers.test(name);
}

const none: ProgramFunctions = { functions: [], isGo: false, at: () => null };
