/**
 * A JVM gives its methods to the supervisor without an agent, an option or a variable. The supervisor keeps a breakpoint at the function through
 * which every class loader defines its classes, and hands that function a woven class in place of each of the program's own.
 * Weaving does not depend on what the supervisor watches, so the run is the same with and without lists, coverage and traps.
 */

import { readFileSync, writeSync } from 'node:fs';
import { orElse } from '#foundation';
import { Injector, type RemoteMemory, SYS } from '#simulator/tracer';
import { architecture, REGISTER } from '#simulator/tracer/architecture';
import { AT_FDCWD, MAP_ANONYMOUS, MAP_PRIVATE, PROT_READ, PROT_WRITE } from '#simulator/tracer/constants';
import { withMemory } from '../code/breakpoints.ts';
import { SIGNAL } from '../linux.ts';
import type { Process } from '../processes/process.ts';
import type { Thread } from '../processes/thread.ts';
import { type JvmLibrary, jvmLibrary } from './jvm-library.ts';
import { isOwnClass } from './own-code.ts';
import { probeClass, probeClassName } from './probe-class.ts';
import { Probes, tableBytes, trapsBytes } from './probes.ts';
import type { WovenMethod } from './weave-class.ts';
import { classesFile, type StoredClass, type WovenClasses } from './woven-classes.ts';

const { hook, instructions, breakpointAdvance } = architecture;
const breakpoint = Buffer.from(instructions.breakpoint, 'hex');
/** The first six arguments of `JVM_DefineClassWithSource`. The seventh has the URL of the jar or folder. */
const ARGUMENT = Object.fromEntries(
  ['env', 'name', 'loader', 'bytes', 'size', 'domain'].map((name, index) => [name, REGISTER.functionArguments[index]]),
) as Readonly<Record<'env' | 'name' | 'loader' | 'bytes' | 'size', number>>;
/** In the table of JNI's functions. */
const exceptionClearAt = 17 * 8;
/** Classes from such an archive are not defined by their loader, so their code would seem never to run. */
const withArchive = /-XX:(?:SharedArchiveFile|AOTCache)=/;

/** `classesAt`: where `classesFile` is mapped. */
type Prepared = Readonly<{ probes: Probes; classesAt: number }>;

/** A function of the JVM that the supervisor lets a thread call. `onReturn` gets its result, with the registers as they were before. */
type Detour = Readonly<{ thread: Thread; registers: Buffer; onReturn: (result: number) => void }>;

export class Jvm {
  readonly library: JvmLibrary;
  /** Its own classes, by name. */
  readonly classes: Map<string, StoredClass> = new Map();
  /** The methods of those. */
  readonly entries: WovenMethod[] = [];
  /** The URLs of the jars and folders from which they come. */
  readonly sources: Set<string> = new Set();
  /** How many classes it has defined. A method keeps its address until this changes. */
  definitions = 0;
  readonly #process: Process;
  readonly #woven: WovenClasses;
  readonly #hookAt: number;
  /** The instruction under the breakpoint. */
  readonly #hooked: Buffer;
  /** Undefined: no class has needed it yet; null: it has failed, so the program runs as it is. */
  #prepared: Prepared | null | undefined;
  #detour: Detour | null = null;

  /** Call it when a thread opens a file. HotSpot opens this library before it defines any class. */
  static noteOpen(thread: Thread, path: string): void {
    const { process, host, world, memory } = thread;
    if (!path.endsWith('/libjava.so') || world.wovenClasses === null || !host.isNode || process.space.jvm !== undefined)
      return;
    const library = jvmLibrary(thread);
    const defineAt = library?.addressOf('JVM_DefineClassWithSource') ?? 0;
    const offset = hook.offsetIn(memory.read(defineAt, 16));
    if (library === null || offset === null || library.addressOf('gHotSpotVMStructs') === 0) return;
    if (withArchive.test(process.commandLine + readFileSync(`/proc/${thread.tid}/environ`, 'latin1'))) return;
    process.space.jvm = new Jvm(thread, library, world.wovenClasses, defineAt + offset);
  }

  private constructor({ process, memory }: Thread, library: JvmLibrary, woven: WovenClasses, hookAt: number) {
    this.#process = process;
    this.library = library;
    this.#woven = woven;
    this.#hookAt = hookAt;
    this.#hooked = memory.read(hookAt, breakpoint.length);
    withMemory(process, (file) => writeSync(file, breakpoint, 0, breakpoint.length, hookAt));
  }

  /** Null: it has no woven class. */
  get probes(): Probes | null {
    return this.#prepared?.probes ?? null;
  }

  /** The method that has the probe. */
  at(id: number): WovenMethod | null {
    return this.#woven.methodAt(id);
  }

  /** At a signal. Returns whether it was the supervisor's, and the step goes on. */
  passes(thread: Thread, signal: number): boolean {
    const { registers, process } = thread;
    if (signal === SIGNAL.SIGSEGV) {
      const hit = this.probes?.takeHit(registers.load()) ?? null;
      return hit !== null && process.space.breakpoints.announce(thread, hit.address, hit.owners);
    }
    if (
      signal !== SIGNAL.SIGTRAP ||
      registers.load().word(REGISTER.programCounter) !== this.#hookAt + breakpointAdvance
    )
      return false;
    registers.setWord(REGISTER.programCounter, this.#hookAt + breakpoint.length);
    const detour = this.#detour;
    if (detour?.thread !== thread) this.#define(thread);
    else {
      const result = registers.word(REGISTER.result);
      this.#detour = null;
      registers.bytes.set(detour.registers);
      detour.onReturn(result);
    }
    registers.store();
    return true;
  }

  #define(thread: Thread): void {
    const { registers, memory, host, process } = thread;
    const nameAt = registers.word(ARGUMENT.name);
    const name = nameAt === 0 ? '' : memory.readText(nameAt);
    const isOwn = registers.word(ARGUMENT.loader) !== 0 && name !== '' && isOwnClass(name);
    this.definitions += 1;
    if (isOwn && this.#prepared === undefined && this.#prepare(thread)) return;
    const original =
      isOwn && this.#prepared
        ? memory.read(registers.word(ARGUMENT.bytes), registers.view.getInt32(ARGUMENT.size, true))
        : null;
    const stored = original === null ? null : this.#woven.woven(name, original);
    if (stored !== null && this.#prepared) {
      const sourceAt = hook.seventhArgument(registers, memory);
      const source = sourceAt === 0 ? '' : memory.readText(sourceAt);
      registers.setWord(ARGUMENT.bytes, this.#prepared.classesAt + stored.at);
      registers.setWord(ARGUMENT.size, stored.size);
      this.#prepared.probes.write(stored.first, stored.end);
      if (this.classes.get(name) !== stored) this.entries.push(...stored.methods);
      this.classes.set(name, stored);
      this.sources.add(source);
      for (const tell of host.onLoad) tell(process, stored.methods, source);
    }
    this.#enter(thread);
  }

  /** Maps the memory of the probes, and lets the JVM define their class. Returns false if it has no room for them. */
  #prepare(thread: Thread): boolean {
    const { registers, memory, tid } = thread;
    this.#prepared = null;
    this.#woven.open();
    const injector = new Injector(tid);
    const map = (bytes: number, protection: number, file = -1): number =>
      injector.call(SYS.mmap, 0, bytes, protection, MAP_PRIVATE | (file < 0 ? MAP_ANONYMOUS : 0), file, 0);
    const [table, traps] = [map(tableBytes, PROT_READ | PROT_WRITE), map(trapsBytes, 0)];
    const bytes = probeClass(Math.max(table, 0), this.library.addressOf('JVM_DefineModule') !== 0);
    const place = (part: Buffer): number => orElse(() => injector.place(part), -1);
    const [bytesAt, nameAt] = [place(bytes), place(Buffer.from(`${probeClassName}\0`))];
    const file = injector.call(SYS.openat, AT_FDCWD, place(Buffer.from(`${classesFile.path}\0`)), 0);
    const classesAt = file < 0 ? file : map(classesFile.bytesMax, PROT_READ, file);
    injector.call(SYS.close, file);
    injector.restore();
    if (Math.min(table, traps, bytesAt, nameAt, classesAt) < 0) return false;
    const env = registers.word(ARGUMENT.env);
    this.#call(thread, this.#hookAt + breakpoint.length, [env, nameAt, 0, bytesAt, bytes.length, 0], (result) => {
      if (result === 0) {
        const clearAt = memory.readWord(memory.readWord(env) + exceptionClearAt);
        return this.#call(thread, clearAt, [env], () => this.#define(thread));
      }
      this.#prepared = { probes: new Probes(() => this.#memory, table, traps), classesAt };
      this.#define(thread);
    });
    this.#enter(thread);
    return true;
  }

  /** The function returns to the breakpoint. */
  #call(thread: Thread, address: number, values: readonly number[], onReturn: Detour['onReturn']): void {
    const { registers } = thread;
    this.#detour = { thread, registers: Buffer.from(registers.bytes), onReturn };
    hook.prepareCall(this.#hookAt, registers, thread.memory);
    for (const [index, offset] of REGISTER.functionArguments.entries()) registers.setWord(offset, values[index] ?? 0);
    registers.setWord(REGISTER.programCounter, address);
  }

  #enter({ registers, memory }: Thread): void {
    hook.pass(this.#hooked, registers, memory);
  }

  /** Through a living thread, because the main thread may have ended. */
  get #memory(): RemoteMemory | undefined {
    const [thread] = this.#process.threads;
    return thread?.memory;
  }
}
