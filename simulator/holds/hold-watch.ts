import { REGISTER } from '#simulator/tracer/architecture';
import { MS } from '../linux.ts';
import type { AddressSpace } from '../processes/process.ts';
import type { Thread } from '../processes/thread.ts';
import { ownFrames, type RawStack, StackReader } from '../stacks/stack-reader.ts';
import { stackTop } from '../stacks/unwind.ts';
import type { LoadedCode, Site, Traps } from './loaded-code.ts';
import { actorOf, usedWord } from './memory-access.ts';
import { functionOfSite, type Hold, SITE, type WatchedHold } from './site-list.ts';

type Visit = Readonly<{ site: Site; word: number | null }>;

const visitsMax = { others: 30_000, own: 40 } as const;
/** A goroutine may go on only some time after its thread. */
const afterHoldNs = 50 * MS;
const shownMax = { stack: 3, others: 3 } as const;

/** Notes which sites other threads pass during one hold, and which the held thread passes next. The run does not depend on it. */
export class HoldWatch {
  readonly #hold: Hold;
  readonly #first: Visit;
  readonly #stack: RawStack;
  readonly #space: AddressSpace;
  readonly #traps: readonly Traps[];
  readonly #endNs: number;
  readonly #others: Visit[] = [];
  readonly #own: Visit[] = [];
  #passed: (readonly [Traps, number])[] = [];
  #isOver = false;

  constructor(thread: Thread, site: Site, hold: Hold, code: readonly LoadedCode[]) {
    const { registers, process, world } = thread;
    const isGo = code.some((one) => one.isGo);
    const actor = actorOf(thread, isGo);
    const top = { ...stackTop(registers), code: registers.word(REGISTER.programCounter) + 1 };
    this.#hold = hold;
    this.#first = { site, word: usedWord(thread, site.traits) };
    this.#stack = site.traits === 0 ? [] : new StackReader({ hasGoLines: true }).read(thread, top);
    this.#space = process.space;
    this.#endNs = world.agenda.nowNs + hold.forMs * MS + afterHoldNs;
    this.#traps = code.map((one) => {
      const traps: Traps = one.trap('watch', (visitor, visited, address) => {
        const isOwn = actorOf(visitor, isGo) === actor;
        this.#passed.push([traps, address]);
        if (isOwn ? visited.name !== site.name : this.#own.length === 0)
          (isOwn ? this.#own : this.#others).push({ site: visited, word: usedWord(visitor, visited.traits) });
      });
      return traps;
    });
  }

  atCall({ process, world }: Thread): void {
    if (this.#isOver || process.space !== this.#space) return;
    this.#isOver =
      world.agenda.nowNs > this.#endNs || this.#own.length > visitsMax.own || this.#others.length > visitsMax.others;
    if (this.#isOver) for (const traps of this.#traps) traps.clear();
    else for (const [traps, address] of this.#passed) traps.setAgain(address);
    this.#passed = [];
  }

  named(): WatchedHold {
    const { site } = this.#first;
    const own = [this.#first, ...this.#own.slice(0, visitsMax.own)];
    const rivalOf = (mine: Visit): Visit | undefined => this.#others.find((other) => conflicts(mine, other));
    const shared = own.find((mine) => rivalOf(mine) !== undefined);
    const rival = shared && rivalOf(shared);
    const stack = this.#stack.length > 0 ? ownFrames(this.#stack) : site.frames();
    // Without a stack, the next function is mostly the caller.
    const next =
      shared ?? (this.#stack.length > 0 ? undefined : own.find((one) => functionAt(one) !== functionAt(this.#first)));
    return {
      ...this.#hold,
      traits: site.traits,
      stack: stack.length > 0 ? stack.slice(0, shownMax.stack) : [{ name: functionOfSite(site.name) }],
      others: (rival === undefined ? this.#likelyOthers(own) : [rival]).flatMap((one) => one.site.frames().slice(0, 1)),
      next: next?.site.frames()[0] ?? null,
      sharesMemory: rival !== undefined,
    };
  }

  /** One visit of each function, those of the held thread first. Threads wait or meet where they synchronize, so the last such visit tells most. */
  #likelyOthers(own: readonly Visit[]): readonly Visit[] {
    const rankOf = (name: string): number => [...own.map(functionAt), name].indexOf(name);
    return [...Map.groupBy(this.#others.toReversed(), functionAt)]
      .toSorted(([one], [other]) => rankOf(one) - rankOf(other))
      .slice(0, shownMax.others)
      .flatMap(([, visits]) => visits.find(({ site }) => (site.traits & SITE.beforeSync) !== 0) ?? visits.slice(0, 1));
  }
}

function functionAt({ site }: Visit): string {
  return functionOfSite(site.name);
}

/** Two atomic instructions on one word are mostly those of a lock. */
function conflicts(one: Visit, other: Visit): boolean {
  const [mine, theirs] = [one.site.traits, other.site.traits];
  const isChanged = ((mine | theirs) & SITE.store) !== 0;
  return one.word !== null && one.word === other.word && isChanged && (mine & theirs & SITE.beforeSync) === 0;
}
