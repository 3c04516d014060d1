import type { Rng } from '#foundation';
import { jvmOf } from '../aim/own-code.ts';
import { type Bounds, drawBetween } from '../draw-between.ts';
import { MS, US } from '../linux.ts';
import type { Thread } from '../processes/thread.ts';
import type { HoldBudget } from './hold-budget.ts';
import type { LoadedCode, Site, Traps } from './loaded-code.ts';
import { loadedMethods } from './loaded-methods.ts';
import { actorOf, usedWord } from './memory-access.ts';
import { type SiteChoice, syncTraits } from './site-choice.ts';
import type { SiteFiles } from './site-files.ts';
import { SITE } from './site-list.ts';

export type HeldProcessParts = Readonly<{
  files: SiteFiles;
  choice: SiteChoice;
  budget: HoldBudget;
  rng: Rng;
  /** The chance of a hold at a site that rarely runs. A high one uses up the budget at the beginning of a long, rare path. */
  rareChance: number;
  /** How many threads may be held at once. */
  heldMax: number;
  /** The sites at which a hold has made another thread spin. */
  spinning: Set<string>;
  mayHold(): boolean;
  onHold(thread: Thread, site: Site, forNs: number): void;
}>;

/** A site that has run in this process. `setNs`: when it got its breakpoint; null: it waits for the next one. */
type Spot = {
  readonly site: Site;
  readonly traps: Traps;
  readonly address: number;
  readonly isGo: boolean;
  setNs: number | null;
  hits: number;
  isShared: boolean;
};

type Held = { readonly spot: Spot; isOver: boolean };

/** A `brief` hold only lets the threads go first that can run already. The others are long enough for new requests, and for timers. */
const lengths = {
  brief: { min: 50 * US, max: MS },
  usual: { min: 2 * MS, max: 30 * MS },
  /** A rare site gets few holds, so each has to let much happen. */
  rare: { min: 20 * MS, max: 120 * MS },
  /** On one processor, a hold stops all goroutines. But after 10 to 30 ms the runtime preempts the held one. */
  goAlone: { min: 20 * MS, max: 60 * MS },
} as const;
/** A hold with a `twin` ends when another thread comes to the same site, so that the two go on together. */
const chances = { common: 1 / 2, brief: 1 / 4, twin: 1 / 3 } as const;
/** A site is rare if its breakpoint has waited for this long. The more often it has run, the longer that has to be. */
const rareNs = 300 * MS;
/** A store is looked at so often, to learn whether another thread uses its memory. */
const samples = 4;
const wordsMax = 100_000;
const lookForLibrariesNs = 1000 * MS;

/**
 * Holds the threads of one process. Each chosen site gets a breakpoint that fires once. The system calls of the process set those again,
 * one at a time, so the stops for sites stay in proportion to the others.
 */
export class HeldProcess {
  readonly code: LoadedCode[] = [];
  readonly #parts: HeldProcessParts;
  readonly #traps: Traps[] = [];
  readonly #seenFiles = new Set<string>();
  /** The spots without a breakpoint: the rare and new ones in a queue, and the others by their groups. */
  readonly #rare = new Set<Spot>();
  readonly #common = new Map<string, Spot[]>();
  readonly #held = new Map<Thread, Held>();
  readonly #lastUsers = new Map<number, number>();
  #seenMethods = 0;
  #nextLookNs = 0;
  #hasEnded = false;

  constructor(parts: HeldProcessParts) {
    this.#parts = parts;
  }

  get isHolding(): boolean {
    return this.#held.size > 0;
  }

  atCall(thread: Thread): void {
    const { budget, rng, heldMax } = this.#parts;
    const { nowNs } = thread.world.agenda;
    for (const code of this.#newCode(thread)) this.#trap(code, thread);
    const [rare] = this.#rare;
    if (rare !== undefined && (isNew(rare) || rng.fraction() < 1 / 2) && this.#rare.delete(rare)) setAgain(rare, nowNs);
    if (this.#held.size >= heldMax || !budget.allows(nowNs, false)) return;
    const group = drawGroup([...this.#common.values()], rng);
    if (group === undefined) return;
    for (const spot of group.splice(rng.int(0, group.length - 1), 1)) setAgain(spot, nowNs);
  }

  /** A thread spins, perhaps on a lock that a held one has. Finding such a loop is dear, so it should not happen again. */
  atSpin(): void {
    for (const { spot } of this.#held.values()) this.#parts.spinning.add(spot.site.name);
    this.#release(() => true);
  }

  /** Call it only while the process still has its memory. */
  end(): void {
    this.#hasEnded = true;
    for (const traps of this.#traps) traps.clear();
    this.#release(() => true);
  }

  #newCode(thread: Thread): readonly LoadedCode[] {
    const { process, world } = thread;
    const jvm = process.space.jvm === undefined ? null : jvmOf(process);
    if (jvm !== null) {
      const methods = jvm.entries.slice(this.#seenMethods);
      this.#seenMethods += methods.length;
      return methods.length === 0 ? [] : [loadedMethods(jvm, methods, this.#parts.choice)];
    }
    if (world.agenda.nowNs < this.#nextLookNs) return [];
    this.#nextLookNs = world.agenda.nowNs + lookForLibrariesNs;
    return this.#parts.files.newlyLoaded(thread, this.#seenFiles);
  }

  #trap(code: LoadedCode, { process, world }: Thread): void {
    const spots = new Map<number, Spot>();
    const fresh = { isGo: code.isGo, setNs: world.agenda.nowNs, hits: 0 };
    const traps: Traps = code.trap('hold', (thread, site, address) => {
      // A JVM does not show which memory a line uses.
      const isShared = site.isLine && (site.traits & SITE.store) !== 0;
      const spot = spots.get(address) ?? { ...fresh, isShared, site, traps, address };
      spots.set(address, spot);
      // After `vfork`, a child runs in this memory.
      if (thread.process === process) this.#atSite(thread, spot);
    });
    this.code.push(code);
    this.#traps.push(traps);
  }

  #atSite(thread: Thread, spot: Spot): void {
    const { budget, rng, choice, rareChance, heldMax, spinning, mayHold } = this.#parts;
    const { nowNs } = thread.world.agenda;
    const { site, setNs } = spot;
    if (setNs === null) return this.#release((held) => held.spot === spot);
    spot.setNs = null;
    spot.hits += 1;
    if (spinning.has(site.name)) return;
    this.#sample(thread, spot);
    const isRare = nowNs - setNs >= rareNs * Math.sqrt(spot.hits) || (spot.hits === 1 && choice.isFocused);
    const isRandom = choice.isFocused || !(isRare || isNew(spot));
    const chance = isRandom ? chances.common : rareChance * weightOf(spot);
    const hasRoom = this.#held.size < heldMax + Number(isRare) && budget.allows(nowNs, isRare) && mayHold();
    if (hasRoom && rng.fraction() < chance) this.#hold(thread, spot, isRare);
    else this.#putBack(spot, isRare);
  }

  #sample(thread: Thread, spot: Spot): void {
    const word = usedWord(thread, spot.site);
    if (word === null) return;
    const actor = actorOf(thread, spot.isGo);
    spot.isShared ||= (this.#lastUsers.get(word) ?? actor) !== actor;
    if (this.#lastUsers.size >= wordsMax) this.#lastUsers.clear();
    this.#lastUsers.set(word, actor);
  }

  #hold(thread: Thread, spot: Spot, isRare: boolean): void {
    const { budget, rng, onHold } = this.#parts;
    const forNs = budget.take(drawBetween(rng, this.#lengthAt(thread, spot, isRare)), isRare);
    const awaitsTwin = rng.fraction() < chances.twin;
    const held = { spot, isOver: false };
    const onEnd = (): void => void this.#held.delete(thread);
    const goOn = (): void => {
      onEnd();
      if (awaitsTwin && !this.#hasEnded) spot.traps.remove(spot.address);
      this.#putBack(spot, isRare);
    };
    this.#held.set(thread, held);
    onHold(thread, spot.site, forNs);
    if (awaitsTwin) spot.traps.setAgain(spot.address);
    const deadline = thread.host.clock.after(forNs);
    thread.waitUntil({ deadline, isReady: () => held.isOver, onReady: goOn, onTimeout: goOn, onEnd });
  }

  #lengthAt({ world }: Thread, { isGo }: Spot, isRare: boolean): Bounds {
    if (isRare) return lengths.rare;
    if (isGo && (world.request.processors ?? 1) === 1) return lengths.goAlone;
    return this.#parts.rng.fraction() < chances.brief ? lengths.brief : lengths.usual;
  }

  #putBack(spot: Spot, isRare: boolean): void {
    if (isRare || isNew(spot)) return void this.#rare.add(spot);
    const key = `${spot.site.group} ${spot.isShared}`;
    const group = this.#common.get(key) ?? [];
    group.push(spot);
    this.#common.set(key, group);
  }

  #release(isMeant: (held: Held) => boolean): void {
    for (const [thread, held] of this.#held) {
      held.isOver ||= isMeant(held);
      if (held.isOver) thread.wake();
    }
  }
}

/** A site counts less if nothing shows that threads meet there. */
function weightOf({ site: { traits }, isShared }: Spot): number {
  return (traits & syncTraits) !== 0 || isShared ? 1 : 1 / 4;
}

/** A group counts by the root of its size, so the many stores do not outnumber the few locks. Undefined: all are empty. */
function drawGroup(groups: readonly Spot[][], rng: Rng): Spot[] | undefined {
  const weights = groups.map((group) => (group[0] === undefined ? 0 : weightOf(group[0]) * Math.sqrt(group.length)));
  let left = rng.fraction() * weights.reduce((sum, weight) => sum + weight, 0);
  return groups.find((_, at) => (left -= weights[at] ?? 0) < 0);
}

/** Whether it is not known yet how often it runs, or whether its memory is shared. */
function isNew({ site, hits, isShared }: Spot): boolean {
  return hits < ((site.traits & SITE.store) !== 0 && !isShared ? samples : 2);
}

function setAgain(spot: Spot, nowNs: number): void {
  spot.setNs = nowNs;
  spot.traps.setAgain(spot.address);
}
