import { REGISTER } from '#simulator/tracer/architecture';
import { MS } from '../linux.ts';
import type { Thread } from '../processes/thread.ts';
import { ownFrames, type RawStack, StackReader } from '../stacks/stack-reader.ts';
import { stackTop } from '../stacks/unwind.ts';
import type { LoadedCode, Site, Traps } from './loaded-code.ts';
import { actorOf, usedWord } from './memory-access.ts';
import { functionOfSite, type Hold, SITE, type WatchedHold } from './site-list.ts';

type Visit = Readonly<{ site: Site; word: number | null }>;

/** `before`: the last visits of the held thread, the latest first. `after`: its next ones. */
type Watched = Readonly<{
  hold: Hold;
  actor: number;
  stack: RawStack;
  first: Visit;
  before: readonly Visit[];
  after: Visit[];
  others: Visit[];
}>;

const visitsMax = { others: 30_000, own: 16 } as const;
/** A goroutine may go on only some time after its thread. */
const afterHoldMs = 50;
const shownMax = { stack: 3, others: 3 } as const;

/** Notes which sites the threads of a process pass around one hold. The run does not depend on it. */
export class HoldWatch {
  readonly #isGo: boolean;
  readonly #traps: readonly Traps[];
  readonly #latest = new Map<number, readonly Visit[]>();
  #watched: Watched | null = null;
  #passed: (readonly [Traps, number])[] = [];
  #isOver = false;

  constructor(code: readonly LoadedCode[]) {
    this.#isGo = code.some(({ isGo }) => isGo);
    this.#traps = code.map((one) => {
      const traps: Traps = one.trap('watch', (thread, site, address) => {
        this.#passed.push([traps, address]);
        this.#note(actorOf(thread, this.#isGo), { site, word: usedWord(thread, site) });
      });
      return traps;
    });
  }

  atHold(thread: Thread, site: Site, hold: Hold): void {
    const { registers } = thread;
    const actor = actorOf(thread, this.#isGo);
    const top = { ...stackTop(registers), code: registers.word(REGISTER.programCounter) + 1 };
    const stack = site.isLine ? [] : new StackReader({ hasGoLines: true }).read(thread, top);
    const first = { site, word: usedWord(thread, site) };
    this.#watched = { hold, actor, stack, first, before: this.#latest.get(actor) ?? [], after: [], others: [] };
    this.#setAgain();
  }

  /** `dueMs`: when the hold is expected. It may come in another process. */
  atCall(thread: Thread, dueMs: number): void {
    if (this.#isOver) return;
    const { hold = { atMs: dueMs, forMs: 0 }, actor, after = [], others = [] } = this.#watched ?? {};
    // After any call but a wait for a lock, a thread may work on another request.
    const caller = thread.callName === 'futex' ? null : actorOf(thread, this.#isGo);
    if (caller !== null) this.#latest.delete(caller);
    const isLate = thread.world.historyNs / MS > hold.atMs + hold.forMs + afterHoldMs;
    this.#isOver = isLate || caller === actor || after.length >= visitsMax.own || others.length > visitsMax.others;
    if (this.#isOver) for (const traps of this.#traps) traps.clear();
    else this.#setAgain();
  }

  /** Null: it has seen no hold. */
  named(): WatchedHold | null {
    if (this.#watched === null) return null;
    const { hold, stack: raw, first, before, after, others } = this.#watched;
    const near = Array.from({ length: visitsMax.own }, (_, at) => [before[at] ?? [], after[at] ?? []]);
    const own = [first, ...near.flat(2)];
    const rivalOf = (mine: Visit): Visit | undefined => others.find((other) => conflicts(mine, other));
    const shared = own.find((mine) => rivalOf(mine) !== undefined);
    const rival = shared && rivalOf(shared);
    const stack = raw.length > 0 ? ownFrames(raw) : first.site.frames();
    // Without a stack, the function before is mostly the caller.
    const related =
      shared ?? (raw.length > 0 ? undefined : before.find((one) => functionAt(one) !== functionAt(first)));
    return {
      ...hold,
      // A line may do several things, and may be reached by a jump.
      traits: first.site.isLine ? 0 : first.site.traits,
      stack: stack.length > 0 ? stack.slice(0, shownMax.stack) : [{ name: functionAt(first) }],
      others: (rival === undefined ? likelyRivals(others, own) : [rival]).flatMap(({ site }) =>
        site.frames().slice(0, 1),
      ),
      related: related?.site.frames()[0] ?? null,
      sharesMemory: rival !== undefined,
    };
  }

  #note(actor: number, visit: Visit): void {
    const watched = this.#watched;
    if (watched === null) this.#latest.set(actor, [visit, ...(this.#latest.get(actor) ?? [])].slice(0, visitsMax.own));
    else if (actor !== watched.actor && watched.after.length === 0) watched.others.push(visit);
    else if (actor === watched.actor && visit.site.name !== watched.first.site.name) watched.after.push(visit);
  }

  #setAgain(): void {
    for (const [traps, address] of this.#passed) traps.setAgain(address);
    this.#passed = [];
  }
}

/** One visit of each function, those of the held thread first. Threads wait or meet where they synchronize, so the last such visit tells most. */
function likelyRivals(others: readonly Visit[], own: readonly Visit[]): readonly Visit[] {
  const rankOf = (name: string): number => [...own.map(functionAt), name].indexOf(name);
  return [...Map.groupBy(others.toReversed(), functionAt)]
    .toSorted(([one], [other]) => rankOf(one) - rankOf(other))
    .slice(0, shownMax.others)
    .flatMap(([, visits]) => visits.find(({ site }) => (site.traits & SITE.beforeSync) !== 0) ?? visits.slice(0, 1));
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
