import { registerKind } from './register-calls.ts';
import type { Timeline } from './timeline.ts';
import { TimelineCursor, timelineCursorBytes } from './timeline-cursor.ts';

/**
 * A move either writes `value`, using the call in a slot (from 0) or a crashed call (-1 - class), or passes the return
 * of a call in a slot that no longer has to take effect. A lower score is more promising.
 */
export type Move = { isCas: boolean; isPass: boolean; place: number; value: number; score: number };

/** Bytes that `RegisterMoves` needs for a timeline: a cursor, and ten columns over values. */
export function registerMovesBytes(line: Timeline): number {
  return timelineCursorBytes(line) + 40 * line.calls.valueCount;
}

/** Values that only calls other than the returning one need count as this many crashed calls away. */
const distanceOfOtherCalls = 4;

/**
 * Generates the moves that are possible before a return that requires a choice, and applies them to a configuration.
 * Searches on the same timeline share one instance sequentially, since it only holds marks for the current step.
 */
export class RegisterMoves {
  readonly #timeline: Timeline;
  readonly #cursor: TimelineCursor;
  /** Per value: marks for the current step, instead of sets that would have to be cleared. */
  readonly #wantedAt: Int32Array;
  /** The wanted values in the order of their discovery, and for each value how many crashed calls lead from it to a pending call. */
  readonly #wanted: Int32Array;
  readonly #distance: Int32Array;
  #wantedCount = 0;
  readonly #writeAt: Int32Array;
  readonly #bestWrite: Int32Array;
  /** Per value: first for cas calls that no longer have to take effect, then for those that are owed. */
  readonly #casAt: Int32Array;
  readonly #bestCas: Int32Array;
  readonly #next: Int32Array;
  #moves: Move[] = [];
  #step = 0;
  /** The current configuration and its state. */
  #now: Int32Array;
  #state = 0;
  /** Per class: how many crashed calls the configuration has used. Null: this step leaves crashed calls out. */
  #used: Int32Array | null = null;

  constructor(line: Timeline) {
    const { calls, slotWords } = line;
    this.#timeline = line;
    this.#cursor = new TimelineCursor(line);
    this.#wantedAt = new Int32Array(calls.valueCount);
    this.#wanted = new Int32Array(calls.valueCount);
    this.#distance = new Int32Array(calls.valueCount);
    this.#writeAt = new Int32Array(calls.valueCount);
    this.#bestWrite = new Int32Array(calls.valueCount);
    this.#casAt = new Int32Array(2 * calls.valueCount);
    this.#bestCas = new Int32Array(2 * calls.valueCount);
    this.#next = new Int32Array(2 * slotWords + 1);
    this.#now = this.#next;
  }

  /** The number of times that moves were generated. */
  get steps(): number {
    return this.#step;
  }

  /**
   * The moves from configuration `now` before the return at `event`, the most promising last. `after` gives the
   * resulting configuration as long as `now` is unchanged. The next step overwrites the returned array. With `used` (see
   * `UsedCrashes.counts`) these are all moves, and without it only those that need no crashed call.
   */
  before(event: number, state: number, now: Int32Array, used: Int32Array | null): readonly Move[] {
    const { events, place, calls } = this.#timeline;
    this.#step++;
    this.#now = now;
    this.#state = state;
    this.#used = used;
    this.#moves.length = 0;
    this.#cursor.seek(event);
    const returning = (events[event] ?? 0) >> 1;
    const slot = place[returning] ?? 0;
    this.#findWanted(returning);
    this.#findCas();
    this.#findWrites(calls.kind[returning] === registerKind.write ? slot : -1);
    if (((now[slot >>> 5] ?? 0) & (1 << (slot & 31))) === 0) {
      this.#moves.push({ isCas: false, isPass: true, place: slot, value: state, score: 0 });
    }
    // Usually there is only one move.
    if (this.#moves.length === 1) return this.#moves;
    for (const move of this.#moves) {
      const isLeft = ((this.after(move)[slot >>> 5] ?? 0) >>> (slot & 31)) & 1;
      const distance = used !== null && this.#isWanted(move.value) ? (this.#distance[move.value] ?? 0) : 0;
      move.score = this.#owedAfter() + (move.place < 0 ? 64 : 0) + 8 * isLeft + 64 * distance;
    }
    sortByScore(this.#moves);
    return this.#moves;
  }

  /** The configuration that results from a move, without the crashed call that it may use; valid until the next call. */
  after({ isCas, isPass, place, value }: Move): Int32Array {
    const { slotWords } = this.#timeline;
    const { writes, failedCas, readsOf, failedCasOf } = this.#cursor;
    const next = this.#next;
    for (let word = 0; word < next.length; word++) next[word] = this.#now[word] ?? 0;
    if (!isPass) {
      for (let word = 0; word < slotWords; word++) {
        const holds =
          (readsOf[value * slotWords + word] ?? 0) |
          ((failedCas[word] ?? 0) & ~(failedCasOf[value * slotWords + word] ?? 0));
        next[word] = (next[word] ?? 0) & ~(isCas ? holds : holds | (writes[word] ?? 0));
      }
    }
    if (place < 0) return next;
    const word = place >>> 5;
    const others = ~(1 << (place & 31));
    next[word] = (next[word] ?? 0) & others;
    next[slotWords + word] = (next[slotWords + word] ?? 0) & others;
    return next;
  }

  /** Marks the values that a pending call needs, directly or through crashed cas calls. */
  #findWanted(returning: number): void {
    const { calls, slotWords } = this.#timeline;
    const { callIn } = this.#cursor;
    const now = this.#now;
    this.#wantedCount = 0;
    // The ways to the returning call are the most promising, so they get their distances first.
    const kind = calls.kind[returning];
    if (this.#used !== null && (kind === registerKind.read || kind === registerKind.cas))
      this.#want(calls.a[returning] ?? 0, 0);
    for (let word = 0; word < slotWords; word++) {
      // A pending write is also owed or available, but needs no value.
      let bits = ((now[word] ?? 0) | (now[slotWords + word] ?? 0)) & ~(this.#cursor.writes[word] ?? 0);
      for (; bits !== 0; bits &= bits - 1) {
        const i = callIn[32 * word + 31 - Math.clz32(bits & -bits)] ?? 0;
        if (calls.kind[i] !== registerKind.failedCas) this.#want(calls.a[i] ?? 0, distanceOfOtherCalls);
      }
    }
  }

  /** Marks a value, and breadth first those from which unused crashed cas calls lead to it. */
  #want(value: number, distance: number): void {
    const { classNeeds, firstClassLeaving, nextClassLeaving } = this.#timeline;
    let visited = this.#wantedCount;
    this.#mark(value, distance);
    if (this.#used === null) return;
    while (visited < this.#wantedCount) {
      const left = this.#wanted[visited++] ?? 0;
      for (let one = firstClassLeaving[left] ?? -1; one !== -1; one = nextClassLeaving[one] ?? -1) {
        const needs = classNeeds[one] ?? -1;
        if (needs !== -1 && this.#isLeft(one)) this.#mark(needs, (this.#distance[left] ?? 0) + 1);
      }
    }
  }

  #mark(value: number, distance: number): void {
    if (this.#isWanted(value)) return;
    this.#wantedAt[value] = this.#step;
    this.#distance[value] = distance;
    this.#wanted[this.#wantedCount++] = value;
  }

  #findCas(): void {
    const { calls, slotWords, classNeeds, classLeaves } = this.#timeline;
    const { callIn, casFrom } = this.#cursor;
    const now = this.#now;
    const valueCount = calls.valueCount;
    for (let word = 0; word < slotWords; word++) {
      let bits = (now[slotWords + word] ?? 0) & (casFrom[this.#state * slotWords + word] ?? 0);
      for (; bits !== 0; bits &= bits - 1) {
        const slot = 32 * word + 31 - Math.clz32(bits & -bits);
        const value = calls.b[callIn[slot] ?? 0] ?? 0;
        this.#keepFirst(this.#casAt, this.#bestCas, this.#isOwed(slot) ? valueCount + value : value, slot);
      }
    }
    for (let word = 0; word < slotWords; word++) {
      let bits = (now[slotWords + word] ?? 0) & (casFrom[this.#state * slotWords + word] ?? 0);
      for (; bits !== 0; bits &= bits - 1) {
        const slot = 32 * word + 31 - Math.clz32(bits & -bits);
        const value = calls.b[callIn[slot] ?? 0] ?? 0;
        if (this.#bestCas[this.#isOwed(slot) ? valueCount + value : value] === slot)
          this.#moves.push({ isCas: true, isPass: false, place: slot, value, score: 0 });
      }
    }
    if (this.#used === null) return;
    // A failed cas that has so far seen only its expected value needs any other value.
    const isAnyWanted = this.#isAnyOwed(this.#cursor.failedCas);
    for (let one = 0; one < classNeeds.length; one++) {
      const value = classLeaves[one] ?? 0;
      if (classNeeds[one] !== this.#state || !this.#isLeft(one)) continue;
      if (this.#casAt[value] === this.#step || this.#casAt[valueCount + value] === this.#step) continue;
      if (isAnyWanted || this.#isWanted(value))
        this.#moves.push({ isCas: true, isPass: false, place: -1 - one, value, score: 0 });
    }
  }

  /** `returning` is the slot of the returning write, or -1 if the returning call is not a write. */
  #findWrites(returning: number): void {
    const { calls, slotWords, classNeeds, classLeaves } = this.#timeline;
    const { callIn, writes } = this.#cursor;
    const now = this.#now;
    const isAnyWanted = this.#isAnyOwed(this.#cursor.failedCas);
    // A write of the current value changes nothing, but hides the owed writes.
    const isAnyOwed = this.#isAnyOwed(writes);
    for (let word = 0; word < slotWords; word++) {
      let bits = (now[slotWords + word] ?? 0) & (writes[word] ?? 0);
      for (; bits !== 0; bits &= bits - 1) {
        const slot = 32 * word + 31 - Math.clz32(bits & -bits);
        this.#keepFirst(this.#writeAt, this.#bestWrite, calls.a[callIn[slot] ?? 0] ?? 0, slot);
      }
    }
    for (let word = 0; word < slotWords; word++) {
      let bits = (now[slotWords + word] ?? 0) & (writes[word] ?? 0);
      for (; bits !== 0; bits &= bits - 1) {
        const slot = 32 * word + 31 - Math.clz32(bits & -bits);
        const value = calls.a[callIn[slot] ?? 0] ?? 0;
        if (this.#bestWrite[value] !== slot) continue;
        if (slot === returning || (value === this.#state ? isAnyOwed : isAnyWanted || this.#isWanted(value)))
          this.#moves.push({ isCas: false, isPass: false, place: slot, value, score: 0 });
      }
    }
    if (this.#used === null) return;
    for (let one = 0; one < classNeeds.length; one++) {
      const value = classLeaves[one] ?? 0;
      if (classNeeds[one] !== -1 || this.#writeAt[value] === this.#step || !this.#isLeft(one)) continue;
      if (value === this.#state ? isAnyOwed : isAnyWanted || this.#isWanted(value))
        this.#moves.push({ isCas: false, isPass: false, place: -1 - one, value, score: 0 });
    }
  }

  /** Among the calls that share a column index, keeps the slot of the one that returns first. */
  #keepFirst(at: Int32Array, best: Int32Array, place: number, slot: number): void {
    const { ret } = this.#timeline.calls;
    const { callIn } = this.#cursor;
    const isFirst = at[place] !== this.#step;
    at[place] = this.#step;
    if (isFirst || (ret[callIn[slot] ?? 0] ?? 0) < (ret[callIn[best[place] ?? 0] ?? 0] ?? 0)) best[place] = slot;
  }

  #isWanted(value: number): boolean {
    return this.#wantedAt[value] === this.#step;
  }

  #isOwed(slot: number): boolean {
    return (((this.#now[slot >>> 5] ?? 0) >>> (slot & 31)) & 1) === 1;
  }

  /** Whether the class still has an unused crashed call. */
  #isLeft(one: number): boolean {
    return (this.#cursor.crashed[one] ?? 0) > (this.#used?.[one] ?? 0);
  }

  #isAnyOwed(slots: Int32Array): boolean {
    for (let word = 0; word < slots.length; word++) {
      if (((slots[word] ?? 0) & (this.#now[word] ?? 0)) !== 0) return true;
    }
    return false;
  }

  #owedAfter(): number {
    let count = 0;
    for (let word = 0; word < this.#timeline.slotWords; word++) {
      for (let bits = this.#next[word] ?? 0; bits !== 0; bits &= bits - 1) count++;
    }
    return count;
  }
}

/** A stable sort by descending score. There are few moves, so insertion sort is faster than calling `sort`. */
function sortByScore(moves: Move[]): void {
  for (let sorted = 1; sorted < moves.length; sorted++) {
    const move = moves[sorted];
    if (move === undefined) continue;
    let place = sorted;
    for (; place > 0; place--) {
      const above = moves[place - 1];
      if (above === undefined || above.score >= move.score) break;
      moves[place] = above;
    }
    moves[place] = move;
  }
}
