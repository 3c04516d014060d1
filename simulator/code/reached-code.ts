import { readFileSync, readlinkSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { places } from '../places.ts';
import type { AddressSpace, Process } from '../processes/process.ts';
import type { Thread } from '../processes/thread.ts';
import type { CoverageRequest, NewProgram, ReachedProgram } from '../protocol.ts';
import type { World } from '../world.ts';
import type { BreakpointOwner } from './breakpoints.ts';

/** Tells the command of a program, and waits until it has written the addresses. Returns its id; null: the run is abandoned. */
export type AskCommand = (program: NewProgram) => string | null;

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
  readonly #running = new WeakMap<Process, WatchedProgram>();
  #historyNs: number | null = null;

  constructor(world: World, request: CoverageRequest, ask: AskCommand) {
    this.#world = world;
    this.#request = request;
    this.#ask = ask;
    for (const node of request.nodes) world.named(node).onExec.add((process) => this.#atExec(process));
  }

  beginHistory(): void {
    this.#historyNs = this.#world.agenda.nowNs;
  }

  /** The process has bound a port, or accepted a connection. */
  noteServer(process: Process): void {
    let starter: Process | null = process;
    while (starter !== null && !this.#running.has(starter)) starter = starter.parent;
    if (starter !== null && !process.isBeside) this.#running.get(starter)?.noteServer();
  }

  save(): void {
    const beganNs = this.#historyNs ?? this.#world.agenda.nowNs;
    const programs = Array.from(this.#programs, ([id, program]) => program.reached(id, beganNs));
    writeFileSync(`${places.run}/${this.#request.file}`, JSON.stringify(programs));
  }

  #atExec(process: Process): void {
    const program = process.isBeside ? null : this.#programOf(process);
    if (program === null) return;
    this.#running.set(process, program);
    if (process.host.pipes !== null) program.noteServer();
    process.space.breakpoints.setAtExec(process, program, program.addresses);
  }

  #programOf({ pid, name, host }: Process): WatchedProgram | null {
    const path = `/proc/${pid}/exe`;
    const { size, ctimeMs } = statSync(path);
    const file = `${host.root.origin} ${readlinkSync(path)} ${size} ${ctimeMs}`;
    const known = this.#ofFile.get(file);
    if (known !== undefined) return known;
    const id = this.#ask({ kind: 'program', name, path, file });
    if (id === null) return null;
    const list = `${places.run}/${this.#request.file}`;
    const program =
      this.#programs.get(id) ?? new WatchedProgram(new Int32Array(new Uint8Array(readFileSync(list)).buffer));
    rmSync(list);
    this.#programs.set(id, program);
    this.#ofFile.set(file, program);
    return program;
  }
}

class WatchedProgram implements BreakpointOwner {
  readonly isSilent = true;
  readonly isInherited = true;
  readonly addresses: Int32Array;
  /** The time of the first hit, by address. */
  readonly #firstNs = new Map<number, number>();
  readonly #order: number[] = [];
  /** `removed`: how many of `order` the space has lost. */
  readonly #spaces = new WeakMap<AddressSpace, Readonly<{ repeats: number; removed: number }>>();
  #isServer = false;

  constructor(addresses: Int32Array) {
    this.addresses = addresses;
  }

  noteServer(): void {
    this.#isServer = true;
  }

  atBreakpoint({ process, world }: Thread, address: number): void {
    if (!this.#firstNs.has(address)) {
      this.#firstNs.set(address, world.agenda.nowNs);
      return void this.#order.push(address);
    }
    const { space } = process;
    const { repeats = 0, removed = 0 } = this.#spaces.get(space) ?? {};
    if (repeats < repeatsMax) return void this.#spaces.set(space, { repeats: repeats + 1, removed });
    space.breakpoints.remove(process, this, Int32Array.from(this.#order.slice(removed)).toSorted());
    this.#spaces.set(space, { repeats: 0, removed: this.#order.length });
  }

  reached(id: string, beganNs: number): ReachedProgram {
    const timesNs = Array.from(this.#firstNs.values(), (ns) => ns - beganNs);
    return { id, isServer: this.#isServer, addresses: this.#order, timesNs };
  }
}
