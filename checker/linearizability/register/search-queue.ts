import type { Budget } from '../budget.ts';

const nextAt = 0;
const eventAt = 1;
const stateAt = 2;
const restAt = 3;
const headerWords = 4;
/** No entry begins here. */
const none = 0;

/**
 * The configurations still to try, charged to the budget. The next one is the newest of those with the highest priority, so this is a stack
 * if the priorities never fall.
 */
export class SearchQueue {
  readonly #words: number;
  readonly #budget: Budget;
  /** Per priority, its newest entry. Each entry points to the one before. */
  #newest: Int32Array = new Int32Array(0);
  #top = -1;
  #entries: Int32Array = new Int32Array(0);
  #end = 1;
  #free = none;
  /** The rest of the entry that was popped last. */
  event = 0;
  state = 0;
  rest = 0;

  constructor(words: number, budget: Budget) {
    this.#words = words;
    this.#budget = budget;
  }

  /** `priority` is at least 0. `rest` is a number for the caller. Returns false if there is no room. */
  push(priority: number, event: number, state: number, rest: number, words: Int32Array): boolean {
    const end = this.#end + headerWords + this.#words;
    if ((priority >= this.#newest.length || end > this.#entries.length) && !this.#grow(priority, end)) return false;
    const entries = this.#entries;
    const entry = this.#free === none ? this.#end : this.#free;
    if (this.#free === none) this.#end = end;
    else this.#free = entries[entry + nextAt] ?? none;
    entries[entry + nextAt] = this.#newest[priority] ?? none;
    entries[entry + eventAt] = event;
    entries[entry + stateAt] = state;
    entries[entry + restAt] = rest;
    for (let word = 0; word < this.#words; word++) entries[entry + headerWords + word] = words[word] ?? 0;
    this.#newest[priority] = entry;
    if (priority > this.#top) this.#top = priority;
    return true;
  }

  /** Copies the words of the next configuration, and removes it. Returns false if there is none. */
  pop(into: Int32Array): boolean {
    while (this.#top >= 0 && this.#newest[this.#top] === none) this.#top--;
    if (this.#top < 0) return false;
    const entries = this.#entries;
    const entry = this.#newest[this.#top] ?? none;
    this.#newest[this.#top] = entries[entry + nextAt] ?? none;
    this.event = entries[entry + eventAt] ?? 0;
    this.state = entries[entry + stateAt] ?? 0;
    this.rest = entries[entry + restAt] ?? 0;
    for (let word = 0; word < this.#words; word++) into[word] = entries[entry + headerWords + word] ?? 0;
    entries[entry + nextAt] = this.#free;
    this.#free = entry;
    return true;
  }

  release(): void {
    this.#budget.release(this.#entries.byteLength + this.#newest.byteLength);
  }

  #grow(priority: number, end: number): boolean {
    const newest = this.#withRoom(this.#newest, priority + 1);
    const entries = newest && this.#withRoom(this.#entries, end);
    this.#newest = newest ?? this.#newest;
    this.#entries = entries ?? this.#entries;
    return entries !== null;
  }

  #withRoom(old: Int32Array, needed: number): Int32Array | null {
    if (needed <= old.length) return old;
    const length = Math.max(512, 2 * needed);
    if (!this.#budget.reserve(4 * length)) return null;
    this.#budget.release(old.byteLength);
    const grown = new Int32Array(length);
    grown.set(old);
    return grown;
  }
}
