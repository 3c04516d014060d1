import { isNamed } from '#nemesis';
import type { BreakpointOwner } from '../code/breakpoints.ts';
import type { Host } from '../machine/host.ts';
import type { AddressSpace, Process } from '../processes/process.ts';
import type { Thread } from '../processes/thread.ts';
import type { World } from '../world.ts';
import { jvmOf, ownCode, watchEntries } from './own-code.ts';
import { isMinor, type OwnFunction } from './own-functions.ts';
import { isStarting, type PlaceList } from './place-list.ts';

/** `round`: the last in which it was hit. `promptOn`: the host that was the first to hit it then, if that was prompt. */
type Seen = { hits: number; round: number; promptOn: Host | null; hasRunInStart: boolean };

/** A function gets no more breakpoints after this many hits. */
const hitsMax = 5;

/**
 * Finds the functions that run rarely, with breakpoints that do not change the run. Each round sets those again that were hit, and the rounds
 * get longer. A function is steady if it is hit promptly in two rounds in a row. Most hits are of those, so the first round has only one node.
 */
export class RareFunctions implements BreakpointOwner {
  readonly isSilent = true;
  readonly isInherited = true;
  /** By name. */
  readonly steady: Set<string> = new Set();
  readonly #world: World;
  readonly #list: PlaceList;
  readonly #paceNs: number;
  readonly #seen = new Map<OwnFunction, Seen>();
  /** For each program that is watched, the functions that lack their breakpoint. */
  readonly #lacking = new WeakMap<AddressSpace, Set<OwnFunction>>();
  readonly #entries: 'all' | readonly string[] | undefined;
  /** The functions of the programs that `entries` names. */
  readonly #named = new Set<string>();
  #round = 0;
  #roundNs: number;

  /** `paceNs`: the steady work of a node recurs within this time. */
  constructor(world: World, list: PlaceList, paceNs: number) {
    this.#world = world;
    this.#list = list;
    this.#paceNs = paceNs;
    this.#roundNs = world.agenda.nowNs;
    this.#entries = world.request.listsPlaces?.entries;
    for (const process of this.#processes) this.#lacking.set(process.space, this.#watched(ownCode(process).entries));
    for (const process of this.#processes)
      if (process.host.index === 0 || this.#entries !== undefined) this.#setAgain(process, () => true);
    for (const host of world.nodes) host.onLoad.add((process, methods) => this.#watchClass(process, methods));
  }

  /** Call it at each call of a node. What a new program runs before it first turns to its disk is left out: a fault there is only a kill. */
  atCall(thread: Thread, isOnDisk: (thread: Thread) => boolean): void {
    const { process, world } = thread;
    if (!this.#lacking.has(process.space) && !process.isBeside && (isOnDisk(thread) || !isStarting(thread)))
      this.#watch(process, isStarting(thread));
    if (world.agenda.nowNs - this.#roundNs >= this.#paceNs * 2 ** Math.max(1, this.#round)) this.#beginRound();
  }

  atBreakpoint(thread: Thread, address: number): void {
    const { process, host, world } = thread;
    const own = ownCode(process).at(address);
    if (own === null || host.isEnding || this.steady.has(own.name)) return;
    this.#lacking.get(process.space)?.add(own);
    const seen = this.#seen.get(own) ?? { hits: 0, round: -1, promptOn: null, hasRunInStart: false };
    this.#seen.set(own, seen);
    seen.hits += 1;
    seen.hasRunInStart ||= isStarting(thread);
    if (seen.round < this.#round) {
      const isPrompt = world.agenda.nowNs - this.#roundNs < this.#paceNs && !isStarting(thread);
      if (isPrompt && seen.promptOn !== null && seen.round === this.#round - 1) this.steady.add(own.name);
      seen.promptOn = isPrompt ? host : null;
      seen.round = this.#round;
    }
    this.#list.add(thread, { kind: 'function', name: own.name }, [own]);
  }

  /** The names of the functions that were prompt when they were last looked at, and never had the chance to be rare. */
  get doubtful(): ReadonlySet<string> {
    const isDoubtful = ({ promptOn, round }: Seen): boolean => promptOn !== null && round === this.#round;
    return new Set([...this.#seen].flatMap(([{ name }, seen]) => (isDoubtful(seen) ? [name] : [])));
  }

  /** The named functions that were never entered. */
  get idle(): readonly string[] {
    const entered = new Set([...this.#seen.keys()].map(({ name }) => name));
    return [...this.#named].filter((name) => !entered.has(name));
  }

  #watched(all: readonly OwnFunction[]): Set<OwnFunction> {
    const names = this.#entries;
    if (typeof names !== 'object') return new Set(all.filter((own) => !isMinor(own)));
    // A large program has many functions, and most are ruled out by one word.
    const named = names.flatMap((name) => {
      const word = name.replace(/.*\W/, '');
      return all.filter((own) => own.name.endsWith(word) && isNamed(own.name, name));
    });
    for (const { name } of named) this.#named.add(name);
    return new Set(named);
  }

  #watch(process: Process, isInStart: boolean): void {
    this.#lacking.set(process.space, this.#watched(ownCode(process).entries));
    this.#setAgain(process, (seen) => !(isInStart && seen.hasRunInStart));
  }

  #watchClass(process: Process, methods: readonly OwnFunction[]): void {
    const [lacking, [thread]] = [this.#lacking.get(process.space), process.threads];
    if (lacking === undefined || thread === undefined || jvmOf(process) === null) return;
    const added = [...this.#watched(methods)];
    for (const own of added) lacking.add(own);
    this.#setAgain(process, (seen) => !(isStarting(thread) && seen.hasRunInStart), added);
  }

  #beginRound(): void {
    const last = this.#round++;
    this.#roundNs = this.#world.agenda.nowNs;
    // One host is enough to show that a function is steady.
    for (const process of this.#processes)
      this.#setAgain(process, ({ round, promptOn }) => round < last || promptOn === null || promptOn === process.host);
  }

  #setAgain(process: Process, isDue: (seen: Seen) => boolean, among?: readonly OwnFunction[]): void {
    const lacking = this.#lacking.get(process.space) ?? new Set<OwnFunction>();
    const due = (among ?? [...lacking]).filter((own) => {
      const seen = this.#seen.get(own);
      return seen === undefined || (!this.steady.has(own.name) && seen.hits < hitsMax && isDue(seen));
    });
    for (const own of due) lacking.delete(own);
    watchEntries(process, this, due);
  }

  get #processes(): readonly Process[] {
    const all = this.#world.nodes.flatMap(({ processes }) => [...processes.values()]);
    return all.filter(({ threads, isBeside }) => threads.size > 0 && !isBeside);
  }
}
