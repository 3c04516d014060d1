import { invariant } from '#foundation';

/** Something that happens at a virtual time. It can be set again and again, and is in the agenda at most once. */
export class Timer {
  atNs = 0;
  /** Orders timers with the same time. */
  order = 0;
  /** Its index in the heap; -1: it is not set. */
  place = -1;
  readonly act: () => void;

  constructor(act: () => void) {
    this.act = act;
  }

  get isSet(): boolean {
    return this.place >= 0;
  }
}

/** The virtual time, and the timers in a binary heap. */
export class Agenda {
  readonly #heap: Timer[] = [];
  #nowNs = 0;
  #count = 0;

  get nowNs(): number {
    return this.#nowNs;
  }

  set nowNs(ns: number) {
    invariant(ns >= this.#nowNs, 'time never goes back', { fromNs: this.#nowNs, toNs: ns });
    this.#nowNs = ns;
  }

  /** Null: no timer is set. */
  get nextNs(): number | null {
    return this.#heap[0]?.atNs ?? null;
  }

  set(timer: Timer, atNs: number): void {
    this.clear(timer);
    timer.atNs = atNs;
    timer.order = this.#count++;
    this.#settle(timer, this.#heap.push(timer) - 1);
  }

  after(delayNs: number, act: () => void): void {
    this.set(new Timer(act), this.nowNs + delayNs);
  }

  clear(timer: Timer): void {
    const { place } = timer;
    if (place < 0) return;
    timer.place = -1;
    const last = this.#heap.pop();
    if (last !== undefined && last !== timer) this.#settle(last, place);
  }

  runDue(): void {
    for (let first = this.#heap[0]; first !== undefined && first.atNs <= this.nowNs; first = this.#heap[0]) {
      this.clear(first);
      first.act();
    }
  }

  /** Moves the timer up or down from the free place `from`. */
  #settle(timer: Timer, from: number): void {
    const heap = this.#heap;
    let place = from;
    for (let other = this.#inWayOf(timer, place); other !== null; other = this.#inWayOf(timer, place)) {
      const next = other.place;
      heap[place] = other;
      other.place = place;
      place = next;
    }
    heap[place] = timer;
    timer.place = place;
  }

  /** The parent or child of `place` with which the timer has to change places; null: none. */
  #inWayOf(timer: Timer, place: number): Timer | null {
    const heap = this.#heap;
    const parent = place > 0 ? heap[(place - 1) >> 1] : undefined;
    if (parent !== undefined && isEarlier(timer, parent)) return parent;
    const left = heap.at(2 * place + 1);
    const right = heap.at(2 * place + 2);
    const child = left !== undefined && right !== undefined && isEarlier(right, left) ? right : left;
    return child !== undefined && isEarlier(child, timer) ? child : null;
  }
}

function isEarlier(one: Timer, other: Timer): boolean {
  return one.atNs < other.atNs || (one.atNs === other.atNs && one.order < other.order);
}
