import { readFileSync, readlinkSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { classPathOf, sourcePath } from '../jvm/class-path.ts';
import type { Jvm } from '../jvm/jvm.ts';
import type { WovenMethod } from '../jvm/weave-class.ts';
import { places } from '../places.ts';
import type { AddressSpace, Process } from '../processes/process.ts';
import type { Thread } from '../processes/thread.ts';
import type { CoverageRequest, NewProgram, ProgramAnswer, ReachedProgram } from '../protocol.ts';
import type { World } from '../world.ts';
import type { BreakpointOwner } from './breakpoints.ts';
import { ReachedLines } from './reached-lines.ts';
import { RepeatedHits } from './repeated-hits.ts';
import { SampledHits } from './sampled-hits.ts';

/** Tells the command of a program, and waits until it has written the addresses. Null: the run is abandoned. */
export type AskCommand = (program: NewProgram) => ProgramAnswer | null;

/** The class path of a JVM, and its programs by the URL of a source. A jar or folder outside the class path is a program of its own. */
type JvmPrograms = Readonly<{ classPath: readonly string[]; bySource: Map<string, WatchedProgram | null> }>;

/** After so many hits in one process that another has had before, it loses the breakpoints of all such places. */
const repeatsMax = 16;

/** Notes when the programs of nodes first reach the addresses that the command names. The run does not depend on it. */
export class ReachedCode {
  readonly #world: World;
  readonly #request: CoverageRequest;
  readonly #ask: AskCommand;
  /** By `NewProgram.file`, and by id. */
  readonly #ofFile = new Map<string, WatchedProgram>();
  readonly #programs = new Map<string, WatchedProgram>();
  readonly #running = new WeakMap<Process, readonly WatchedProgram[]>();
  readonly #servers = new WeakSet<Process>();
  readonly #ofJvm = new WeakMap<Jvm, JvmPrograms>();
  readonly #repeated = new Map<WatchedProgram, RepeatedHits>();
  readonly #sampled = new Map<WatchedProgram, SampledHits>();
  #historyNs: number | null = null;

  constructor(world: World, request: CoverageRequest, ask: AskCommand) {
    this.#world = world;
    this.#request = request;
    this.#ask = ask;
    for (const { onExec, onLoad } of request.nodes.map((node) => world.named(node))) {
      onExec.add((process) => this.#atExec(process));
      onLoad.add((process, methods, source) => this.#atLoad(process, methods, source));
    }
  }

  beginHistory(): void {
    this.#historyNs = this.#world.agenda.nowNs;
  }

  beforeStep(thread: Thread): void {
    if (this.#repeated.size > 0) for (const repeated of this.#repeated.values()) repeated.beforeStep(thread);
    if (this.#sampled.size > 0) for (const sampled of this.#sampled.values()) sampled.beforeStep(thread);
  }

  /** The process has bound a port, or accepted a connection. */
  noteServer(process: Process): void {
    let starter: Process | null = process;
    while (starter !== null && !this.#running.has(starter)) starter = starter.parent;
    if (starter === null || process.isBeside) return;
    this.#servers.add(starter);
    for (const program of this.#running.get(starter) ?? []) program.noteServer();
  }

  save(): void {
    const beganNs = this.#historyNs ?? this.#world.agenda.nowNs;
    const programs = Array.from(this.#programs, ([id, program]) => {
      const [all, samples] = [this.#repeated.get(program), this.#sampled.get(program)].map(
        (owner) =>
          owner && {
            addresses: owner.hits.map(({ address }) => address),
            timesNs: owner.hits.map(({ atNs }) => atNs - beganNs),
          },
      );
      return { ...program.reached(id, beganNs), ...all, samples };
    });
    writeFileSync(`${places.run}/${this.#request.file}`, JSON.stringify(programs));
  }

  #atExec(process: Process): void {
    const program = process.isBeside ? null : this.#programOf(process);
    if (program === null) return;
    this.#running.set(process, [program]);
    this.#servers.delete(process);
    if (process.host.pipes !== null) this.noteServer(process);
    const repeated = this.#repeated.get(program);
    if (repeated === undefined) process.space.breakpoints.setAtExec(process, program, program.addresses);
    else repeated.atExec(process);
    this.#sampled.get(program)?.atExec(process);
  }

  #atLoad(process: Process, methods: readonly WovenMethod[], source: string): void {
    const { jvm } = process.space;
    if (jvm === undefined || process.isBeside) return;
    const programs = this.#ofJvm.get(jvm) ?? { classPath: classPathOf(process), bySource: new Map() };
    this.#ofJvm.set(jvm, programs);
    if (!programs.bySource.has(source)) programs.bySource.set(source, this.#programOfSource(process, programs, source));
    programs.bySource.get(source)?.lines.watch(jvm, methods);
  }

  /** Null: the class was made at run time. */
  #programOfSource(process: Process, { classPath }: JvmPrograms, source: string): WatchedProgram | null {
    const path = sourcePath(process, source);
    if (path === null) return null;
    const paths = classPath.includes(path) ? classPath : [path];
    // Each node has the files at paths of its own.
    const file = paths.map((one) => `${basename(one)} ${stampOf(one)}`).join();
    const name = paths === classPath ? ([...(process.space.jvm?.classes.keys() ?? [])].at(-1) ?? '') : basename(path);
    const running = this.#running.get(process) ?? [];
    const program =
      running.find((one) => one.files.has(file)) ??
      this.#asked({ kind: 'program', name, path, file: `${name} ${file}`, classPath: paths });
    if (program === null) return null;
    program.files.add(file);
    // The launcher is no longer a program about which nothing is known.
    if (running[0]?.addresses.length === 0 && running[0].files.size === 0) running[0].isLauncher = true;
    this.#running.set(process, [...running, program]);
    if (this.#servers.has(process)) program.noteServer();
    return program;
  }

  #programOf({ pid, name, host }: Process): WatchedProgram | null {
    const path = `/proc/${pid}/exe`;
    return this.#asked({
      kind: 'program',
      name,
      path,
      file: `${host.root.origin} ${readlinkSync(path)} ${stampOf(path)}`,
    });
  }

  #asked(question: NewProgram): WatchedProgram | null {
    const { file } = question;
    const known = this.#ofFile.get(file);
    if (known !== undefined) return known;
    const { id, sourceFiles = [], repeats, sampled } = this.#ask(question) ?? {};
    if (id === undefined) return null;
    const list = `${places.run}/${this.#request.file}`;
    const program =
      this.#programs.get(id) ??
      new WatchedProgram(new Int32Array(new Uint8Array(readFileSync(list)).buffer), sourceFiles);
    rmSync(list);
    if (repeats !== undefined && !this.#programs.has(id))
      this.#repeated.set(program, new RepeatedHits(program.addresses, repeats));
    if (sampled !== undefined && !this.#programs.has(id)) this.#sampled.set(program, new SampledHits(sampled));
    this.#programs.set(id, program);
    this.#ofFile.set(file, program);
    return program;
  }
}

function stampOf(path: string): string {
  const { size, ctimeMs } = statSync(path);
  return `${size} ${ctimeMs}`;
}

class WatchedProgram implements BreakpointOwner {
  readonly isSilent = true;
  readonly isInherited = true;
  readonly addresses: Int32Array;
  readonly sourceFiles: readonly string[];
  readonly lines: ReachedLines;
  /** The class paths that have it. */
  readonly files = new Set<string>();
  /** Whether it has only started a JVM whose classes are programs. */
  isLauncher = false;
  /** The time of the first hit, by address. */
  readonly #firstNs = new Map<number, number>();
  readonly #order: number[] = [];
  /** `removed`: how many of `order` the space has lost. */
  readonly #spaces = new WeakMap<AddressSpace, Readonly<{ repeats: number; removed: number }>>();
  #isServer = false;

  constructor(addresses: Int32Array, sourceFiles: readonly string[]) {
    this.addresses = addresses;
    this.sourceFiles = sourceFiles;
    this.lines = new ReachedLines(this);
  }

  hasReached(address: number): boolean {
    return this.#firstNs.has(address);
  }

  note(address: number, nowNs: number): void {
    if (this.hasReached(address)) return;
    this.#firstNs.set(address, nowNs);
    this.#order.push(address);
  }

  noteServer(): void {
    this.#isServer = true;
  }

  atBreakpoint({ process, world }: Thread, address: number): void {
    if (!this.hasReached(address)) return this.note(address, world.agenda.nowNs);
    const { space } = process;
    const { repeats = 0, removed = 0 } = this.#spaces.get(space) ?? {};
    if (repeats < repeatsMax) return void this.#spaces.set(space, { repeats: repeats + 1, removed });
    space.breakpoints.remove(process, this, Int32Array.from(this.#order.slice(removed)).toSorted());
    this.#spaces.set(space, { repeats: 0, removed: this.#order.length });
  }

  reached(id: string, beganNs: number): ReachedProgram {
    const timesNs = Array.from(this.#firstNs.values(), (ns) => ns - beganNs);
    return { id, isServer: this.#isServer && !this.isLauncher, addresses: this.#order, timesNs };
  }
}
