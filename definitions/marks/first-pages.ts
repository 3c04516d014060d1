import type { Entry } from './ledger.ts';

/** What a page has shown while it lacked a mark. `gapMs`: the mark was that much newer than its oldest one, and older than its newest one. */
type Miss = Readonly<{ size: number; gapMs: number; isBreak: boolean }>;

/** `marks`: the serial numbers on the page, in its order. */
export type Page = Readonly<{ marks: readonly number[]; askedMs: number; answeredMs: number }>;

/** A cap may count bytes, so a page that is a little shorter may still be full. */
const sizeSlack = 2;
/** Many lists are sorted by whole seconds. */
const tieMs = 1000;

/**
 * Follows the first page of a list through a run. A mark that leaves the page has mostly been pushed out. It is gone only if the page has a
 * gap in its place, or has begun anew and has room for it.
 */
export class FirstPages {
  /** Whether the list has dropped old marks although it had room, as one with an age limit does. */
  dropsOld = false;
  readonly #entries: ReadonlyMap<number, Entry>;
  readonly #misses = new Map<Entry, Miss>();
  /** How far the pages have been from the order of the writes, and from its reverse. */
  #disorderMs: readonly number[] = [0, 0];
  #sizeMax = 0;
  #last: Page;
  #isFickle = false;

  constructor(entries: ReadonlyMap<number, Entry>) {
    this.#entries = entries;
    this.#last = { marks: [], askedMs: 0, answeredMs: 0 };
  }

  take(page: Page): void {
    const { marks, askedMs } = page;
    const shown = marks.flatMap((mark) => this.#entries.get(mark) ?? []);
    for (const entry of shown) if (askedMs >= this.#last.answeredMs) this.see(entry);
    // A page without marks may be an error or a login. Pages that overtake each other have no order.
    if (shown.length === 0 || askedMs < this.#last.answeredMs) return;
    const has = new Set(marks);
    this.#disorderMs = [shown, shown.toReversed()].map((order, at) =>
      Math.max(disorderMs(order), this.#disorderMs[at] ?? 0),
    );
    const oldestMs = shown.reduce((ms, { acknowledgedMs }) => Math.min(ms, acknowledgedMs), Infinity);
    const newestMs = shown.reduce((ms, { sentMs }) => Math.max(ms, sentMs), 0);
    const left = this.#last.marks.filter((mark) => has.has(mark));
    const hasLostOldest = !has.has(this.#last.marks.reduce((one, other) => Math.min(one, other), Infinity));
    this.dropsOld ||= left.length > 0 && hasLostOldest && marks.length + sizeSlack <= this.#sizeMax;
    for (const entry of this.#entries.values()) {
      // A page without a newer mark may come from a cache.
      if (has.has(entry.serial) || entry.acknowledgedMs >= newestMs) continue;
      const gapMs = Math.min(entry.sentMs - oldestMs, newestMs - entry.acknowledgedMs);
      const miss = this.#misses.get(entry) ?? { size: marks.length, gapMs, isBreak: left.length === 0 };
      this.#misses.set(entry, { ...miss, gapMs: Math.max(miss.gapMs, gapMs) });
    }
    this.#sizeMax = Math.max(this.#sizeMax, marks.length);
    this.#last = page;
  }

  /** If a mark that seemed to be gone comes back, the pages of this list prove nothing. */
  see(entry: Entry): void {
    this.#isFickle ||= this.lossOf(entry) !== null;
    this.#misses.delete(entry);
  }

  /** Null: no page proves that the mark is gone. */
  lossOf(entry: Entry): 'gone' | 'gone with all older' | null {
    const miss = this.#misses.get(entry);
    if (miss === undefined || this.#isFickle) return null;
    const slackMs = Math.min(...this.#disorderMs);
    if (miss.gapMs > (slackMs === 0 ? 0 : slackMs + tieMs)) return 'gone';
    const hadRoom = miss.size + sizeSlack <= this.#sizeMax;
    return miss.isBreak && hadRoom && !this.dropsOld && slackMs <= tieMs ? 'gone with all older' : null;
  }
}

/** The longest time by which an entry is older than one before it. */
function disorderMs(entries: readonly Entry[]): number {
  let [newestMs, mostMs] = [0, 0];
  for (const { sentMs, acknowledgedMs } of entries) {
    mostMs = Math.max(mostMs, newestMs - acknowledgedMs);
    newestMs = Math.max(newestMs, sentMs);
  }
  return mostMs;
}
