import type { Budget } from '../budget.ts';
import type { Comparison, UsedCrashes } from './used-crashes.ts';

/** The header of each configuration in the arena: its event, the next record in its list, and its state. */
const eventAt = 0;
const nextAt = 1;
const stateAt = 2;
const headerWords = 3;
const noRecord = -1;

/**
 * All configurations seen so far, except dominated ones, in one array. Given the same event and state, one
 * configuration dominates another if it owes nothing that the other does not, has everything available that the other
 * has, and has used no more crashed calls of any class. It can then reach whatever the other can, so the search only
 * needs to keep the dominating ones. An open-addressing hash table holds one list per event and state.
 */
export class Configurations {
  readonly #slotWords: number;
  readonly #words: number;
  readonly #budget: Budget;
  readonly #crashes: UsedCrashes;
  #arena: Int32Array = new Int32Array(0);
  #used = 0;
  #free = noRecord;
  #heads: Int32Array = new Int32Array(0);
  #headCount = 0;

  constructor(slotWords: number, used: UsedCrashes, budget: Budget) {
    this.#crashes = used;
    this.#slotWords = slotWords;
    this.#words = 2 * slotWords + 1;
    this.#budget = budget;
  }

  /** The number of words in a configuration: owed slots, available slots, and the set of crashed calls that it has used. */
  get words(): number {
    return this.#words;
  }

  release(): void {
    this.#budget.release(this.#arena.byteLength + this.#heads.byteLength);
  }

  /** Stores a configuration, unless one at least as good is known or there is no room. */
  add(event: number, state: number, words: Int32Array): 'new' | 'known' | 'full' {
    if (!this.#makeRoom()) return 'full';
    const arena = this.#arena;
    const head = this.#headOf(event, state);
    const isFirst = this.#heads[head] === noRecord;
    let previous = noRecord;
    for (let other = this.#heads[head] ?? noRecord; other !== noRecord; ) {
      const next = arena[other + nextAt] ?? noRecord;
      const order = this.#compare(other + headerWords, words);
      if (order === 'at least as good') return 'known';
      if (order === 'worse') {
        if (previous === noRecord) this.#heads[head] = next;
        else arena[previous + nextAt] = next;
        arena[other + nextAt] = this.#free;
        this.#free = other;
      } else previous = other;
      other = next;
    }
    const record = this.#place();
    arena[record + eventAt] = event;
    arena[record + stateAt] = state;
    arena[record + nextAt] = this.#heads[head] ?? noRecord;
    for (let word = 0; word < this.#words; word++) arena[record + headerWords + word] = words[word] ?? 0;
    this.#heads[head] = record;
    if (isFirst) this.#headCount++;
    return 'new';
  }

  /** The states of the configurations stored at `event`. Linear in all stored configurations. */
  statesAt(event: number): ReadonlySet<number> {
    const states = new Set<number>();
    // A record that was freed for a better one and not reused has the same state as the better one.
    for (let record = 0; record < this.#used; record += headerWords + this.#words) {
      if (this.#arena[record + eventAt] === event) states.add(this.#arena[record + stateAt] ?? 0);
    }
    return states;
  }

  /** How the configuration at `at` compares with `words`. */
  #compare(at: number, words: Int32Array): Comparison {
    const arena = this.#arena;
    const slotWords = this.#slotWords;
    let isAtLeastAsGood = true;
    let isAtMostAsGood = true;
    for (let word = 0; word < slotWords; word++) {
      const owed = arena[at + word] ?? 0;
      const otherOwed = words[word] ?? 0;
      const available = arena[at + slotWords + word] ?? 0;
      const otherAvailable = words[slotWords + word] ?? 0;
      if ((owed & ~otherOwed) !== 0 || (otherAvailable & ~available) !== 0) isAtLeastAsGood = false;
      if ((otherOwed & ~owed) !== 0 || (available & ~otherAvailable) !== 0) isAtMostAsGood = false;
      if (!isAtLeastAsGood && !isAtMostAsGood) return 'neither';
    }
    const used = arena[at + 2 * slotWords] ?? 0;
    const otherUsed = words[2 * slotWords] ?? 0;
    if (!isAtLeastAsGood) return this.#crashes.compare(otherUsed, used) === 'at least as good' ? 'worse' : 'neither';
    const order = this.#crashes.compare(used, otherUsed);
    return order === 'worse' && !isAtMostAsGood ? 'neither' : order;
  }

  /** Where the list of (event, state) begins: the slot of its first record, or a free one. */
  #headOf(event: number, state: number): number {
    const mask = this.#heads.length - 1;
    let hash = Math.imul(event, 0x9e3779b1) ^ Math.imul(state + 1, 0x85ebca6b);
    hash ^= hash >>> 15;
    for (let head = hash & mask; ; head = (head + 1) & mask) {
      const record = this.#heads[head] ?? noRecord;
      if (record === noRecord) return head;
      if (this.#arena[record + eventAt] === event && this.#arena[record + stateAt] === state) return head;
    }
  }

  #place(): number {
    const free = this.#free;
    if (free !== noRecord) {
      this.#free = this.#arena[free + nextAt] ?? noRecord;
      return free;
    }
    const record = this.#used;
    this.#used += headerWords + this.#words;
    return record;
  }

  /** Ensures that both arrays have room for one more configuration. */
  #makeRoom(): boolean {
    if (this.#used + headerWords + this.#words > this.#arena.length) {
      const grown = this.#grown(this.#arena, Math.max(512, 2 * this.#arena.length, headerWords + this.#words));
      if (grown === null) return false;
      grown.set(this.#arena);
      this.#arena = grown;
    }
    if (2 * (this.#headCount + 1) > this.#heads.length) {
      const old = this.#heads;
      const grown = this.#grown(old, Math.max(128, 2 * old.length));
      if (grown === null) return false;
      this.#heads = grown.fill(noRecord);
      for (const record of old) {
        if (record === noRecord) continue;
        this.#heads[this.#headOf(this.#arena[record + eventAt] ?? 0, this.#arena[record + stateAt] ?? 0)] = record;
      }
    }
    return true;
  }

  /** Allocates a longer array to replace `old`; null if the budget cannot hold both. */
  #grown(old: Int32Array, length: number): Int32Array<ArrayBuffer> | null {
    if (!this.#budget.reserve(4 * length)) return null;
    this.#budget.release(old.byteLength);
    return new Int32Array(length);
  }
}
