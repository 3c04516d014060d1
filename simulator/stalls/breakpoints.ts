import { closeSync, openSync, readFileSync, readSync, statSync, writeSync } from 'node:fs';
import type { Rng } from '#foundation';
import { AT_ENTRY } from '#simulator/tracer/constants';
import { INSTRUCTION } from '#simulator/tracer/vdso';
import { auxiliaryVector } from '../machine/elf.ts';
import type { Process } from '../processes/process.ts';
import { type ProgramFunctions, programFunctions } from './program-functions.ts';

type Breakpoint = Readonly<{ name: string; address: number; original: Buffer }>;

/** Most functions of a large program never run, and a breakpoint in those costs only its page. */
const breakpointsMax = 512;
const int3 = Buffer.from(INSTRUCTION.int3, 'hex');

/** By device and inode. */
const programs = new Map<string, ProgramFunctions>();

/** Breakpoints at some functions of the program in one address space. Each is removed when it is hit, until `setAgain` chooses it. */
export class Breakpoints {
  readonly isGo: boolean;
  readonly #set = new Map<number, Breakpoint>();
  readonly #hit: Breakpoint[] = [];

  constructor(process: Process, rng: Rng) {
    const { functions, isGo } = functionsOf(`${folderOf(process)}/exe`);
    const entry = entryOf(process);
    this.isGo = isGo;
    withMemory(process, (memory) => {
      for (const { name, address: offset } of rng.shuffled(functions).slice(0, breakpointsMax)) {
        const breakpoint = { name, address: entry + offset, original: Buffer.from(int3) };
        readSync(memory, breakpoint.original, 0, 1, breakpoint.address);
        if (!breakpoint.original.equals(int3)) this.#write(memory, breakpoint); // a function may have two names
      }
    });
  }

  get count(): number {
    return this.#set.size;
  }

  /** Removes the breakpoint at `address`, and returns the name of its function; null: there is none. */
  take(process: Process, address: number): string | null {
    const breakpoint = this.#set.get(address);
    if (breakpoint === undefined) return null;
    restore(process, [breakpoint]);
    this.#set.delete(address);
    this.#hit.push(breakpoint);
    return breakpoint.name;
  }

  /** Sets one of the breakpoints that were hit. */
  setAgain(process: Process, rng: Rng): void {
    if (this.#hit.length === 0) return;
    for (const breakpoint of this.#hit.splice(rng.int(0, this.#hit.length - 1), 1))
      withMemory(process, (memory) => this.#write(memory, breakpoint));
  }

  /** Cleans the copy of the memory that `fork` has given to a child. */
  removeFromCopy(child: Process): void {
    restore(child, this.#set.values());
  }

  removeAll(process: Process): void {
    restore(process, this.#set.values());
    this.#set.clear();
  }

  #write(memory: number, breakpoint: Breakpoint): void {
    writeSync(memory, int3, 0, 1, breakpoint.address);
    this.#set.set(breakpoint.address, breakpoint);
  }
}

function restore(process: Process, breakpoints: Iterable<Breakpoint>): void {
  withMemory(process, (memory) => {
    for (const { address, original } of breakpoints) writeSync(memory, original, 0, 1, address);
  });
}

function functionsOf(path: string): ProgramFunctions {
  const { dev, ino } = statSync(path);
  const functions = programs.get(`${dev}/${ino}`) ?? programFunctions(path);
  programs.set(`${dev}/${ino}`, functions);
  return functions;
}

function entryOf(process: Process): number {
  return auxiliaryVector(readFileSync(`${folderOf(process)}/auxv`)).get(AT_ENTRY) ?? 0;
}

/** Only procfs can write to code. */
function withMemory(process: Process, act: (memory: number) => void): void {
  const memory = openSync(`${folderOf(process)}/mem`, 'r+');
  try {
    act(memory);
  } finally {
    closeSync(memory);
  }
}

/** That of a living thread, because the main thread may have ended. */
function folderOf({ threads, pid }: Process): string {
  const [thread] = threads;
  return `/proc/${thread?.tid ?? pid}`;
}
