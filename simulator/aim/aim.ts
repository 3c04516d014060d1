import { nearestWord } from '#foundation';
import type { PlaceRule, ReachedPlace } from '#interfaces';
import { isDeep, isNamed, shortName } from '#nemesis';
import { callNumbers, pathAt } from '#simulator/tracer';
import { AT_FDCWD } from '#simulator/tracer/constants';
import type { Capture } from '../inspection/capture.ts';
import { MS } from '../linux.ts';
import type { Thread } from '../processes/thread.ts';
import type { UnknownFunction } from '../protocol.ts';
import type { World } from '../world.ts';
import { isInSourceFile, jvmOf, loadableNames, ownCode } from './own-code.ts';
import { OwnFunctions } from './own-functions.ts';
import { PlaceList } from './place-list.ts';
import { deepVisits, placeOfCall } from './place-of-call.ts';
import { PlaceTrap } from './place-trap.ts';
import { RareFunctions } from './rare-functions.ts';

const opens = callNumbers('open openat');
const suggestionsMax = 5;

/** The places in the programs of the nodes: it lists those that a run reaches, and lets faults wait at them. The list changes nothing in the run. */
export class Aim {
  /** By number. */
  readonly traps: PlaceTrap[] = [];
  readonly #world: World;
  #armed: readonly PlaceTrap[] = [];
  /** The functions beneath which the list has deep places. */
  #callers: readonly string[] = [];
  #historyNs = 0;
  #listing: Readonly<{ list: PlaceList; functions: RareFunctions | null; sinceNs: number; paceNs: number }> | null =
    null;

  constructor(world: World) {
    this.#world = world;
  }

  /** The reached places, without the functions and lines of the steady state. */
  get reached(): readonly ReachedPlace[] {
    if (this.#listing === null) return [];
    const { list, functions, sinceNs, paceNs } = this.#listing;
    if (this.#world.request.listsPlaces?.entries !== undefined) {
      const idle = (functions?.idle ?? []).map((name) => ({ kind: 'function', name }) as const);
      return [...list.all, ...idle.map((place) => ({ place, count: 0, occurrences: [], fingerprint: '' }))];
    }
    const { steady, doubtful } = functions ?? { steady: new Set(), doubtful: new Set() };
    const linesMax = (this.#world.agenda.nowNs - sinceNs) / paceNs / 2;
    return list.all.filter(({ place, count, occurrences }) => {
      // A start writes many lines, and a crash at one of them leaves the same disk as a crash at one of its calls.
      if (place.kind === 'line' && occurrences.every(({ isStarting }) => isStarting)) return false;
      if (place.kind === 'function') return !steady.has(place.name) && !doubtful.has(place.name);
      return place.kind === 'call' || (place.words !== '' && count <= Math.max(linesMax, this.#world.nodes.length));
    });
  }

  beginHistory(): void {
    this.#historyNs = this.#world.agenda.nowNs;
  }

  /** The first start of the nodes is over. No fault can strike before, so the list begins here. */
  beginServing(): UnknownFunction | null {
    const { request, agenda } = this.#world;
    if (request.listsPlaces !== undefined) {
      this.#callers = [...this.#callers, ...(request.listsPlaces.beneath ?? [])];
      const list = new PlaceList(this.#historyNs);
      const paceNs = request.listsPlaces.paceMs * MS;
      const functions = request.listsPlaces.hasFunctions ? new RareFunctions(this.#world, list, paceNs) : null;
      this.#listing = { list, functions, sinceNs: agenda.nowNs, paceNs };
    }
    return request.namedFunctions?.map((name) => this.#unknown(name)).find((one) => one !== null) ?? null;
  }

  /** Returns the number of the trap. */
  setTrap(rule: PlaceRule, nodes: readonly string[]): number {
    const world = this.#world;
    const number = this.traps.length;
    const hosts = nodes.map((node) => world.named(node));
    const trap = new PlaceTrap(rule, hosts, () => world.control.send({ kind: 'struck', trap: number }));
    this.traps.push(trap);
    if (rule.place.kind === 'call' && isDeep(rule.place))
      this.#callers = [...this.#callers, ...rule.place.stack.slice(-1)];
    this.#armed = [...this.#armed, trap];
    return number;
  }

  endTrap(number: number): void {
    this.traps[number]?.end();
    this.#armed = this.#armed.filter((trap) => trap !== this.traps[number]);
  }

  /** Whether `atCall` has anything to do. */
  get isWatching(): boolean {
    return this.#listing !== null || this.#armed.length > 0 || this.#capture !== null;
  }

  /** At a call of a node. `proceed` handles it as usual. */
  atCall(thread: Thread, proceed: () => void): void {
    const watching = this.#armed.filter((trap) => trap.watches(thread.host));
    for (const trap of watching) trap.atAnyCall(thread);
    const traps = watching.filter(({ isAtFunction }) => !isAtFunction);
    const listing = thread.host.isEnding ? null : this.#listing;
    listing?.functions?.atCall(thread, opensOnDisk);
    if (listing === null && traps.length === 0 && this.#capture === null) return proceed();
    const lines = traps.some(({ isAtLine }) => isAtLine) ? 'all' : listing === null ? 'none' : 'without-functions';
    const visit = placeOfCall(thread, lines);
    if (visit === null) return proceed();
    this.#capture?.call(thread, visit);
    if (visit.place.kind === 'call' || OwnFunctions.of(thread.process).isEmpty)
      listing?.list.add(thread, visit.place, visit.functions);
    if (listing !== null)
      for (const { place, functions } of deepVisits(thread, visit, this.#callers))
        listing.list.add(thread, place, functions);
    if (!traps.some((trap) => trap.atCall(thread, visit, proceed))) proceed();
  }

  get #capture(): Capture | null {
    return this.#world.inspector?.capture ?? null;
  }

  #unknown(name: string): UnknownFunction | null {
    const processes = this.#world.nodes.flatMap((host) => [...host.processes.values()]);
    const living = processes.filter(({ threads }) => threads.size > 0);
    const loaded = [...new Set(living.map(ownCode))].flatMap(({ entries }) => entries.map((own) => own.name));
    if (loaded.some((whole) => isNamed(whole, name))) return null;
    if (isInSourceFile(living, name.replace(/.*[.:#]/, ''))) return null;
    const names = [...new Set([...loaded, ...loadableNames(living)])];
    if (names.some((whole) => isNamed(whole, name))) return null;
    const lastPart = (whole: string): string => whole.replace(/.*[.:#]/, '').toLowerCase();
    const wanted = lastPart(name);
    const nearest = nearestWord(wanted, [...new Set(names.map(lastPart))]);
    const similar = [
      ...names.filter((whole) => lastPart(whole) === nearest),
      ...names.filter((whole) => lastPart(whole).includes(wanted)),
    ];
    // Many classes have a method of the same name.
    const owner = name.replace(/[.:#]+[^.:#]*$/, '').replace(/.*[./:]/, '');
    const ranked = [...similar.filter((whole) => shortName(whole).startsWith(`${owner}.`)), ...similar];
    const kind = living.some((one) => (jvmOf(one)?.entries.length ?? 0) > 0)
      ? 'jvm'
      : names.length > 0
        ? 'native'
        : 'none';
    return { name, kind, similar: [...new Set(ranked.map(shortName))].slice(0, suggestionsMax) };
  }
}

function opensOnDisk({ tid, host, args, registers }: Thread): boolean {
  if (!opens.includes(registers.call)) return false;
  const { folder = AT_FDCWD, nameAt = 0 } = args;
  return host.disk?.names.has(`${host.root.outside(pathAt(tid, folder, nameAt), true)}/`) === true;
}
