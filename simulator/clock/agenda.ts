import { invariant } from '#foundation';

/** To move more timers one by one is slower than `splice`. */
const nearCount = 16;

/** Something that happens at a virtual time. It can be set again and again, and is in the agenda at most once. */
export class Timer {
  atNs = 0;
  /** Orders timers with the same time. */
  order = 0;
  isSet = false;
  readonly act: () => void;

  constructor(act: () => void) {
    this.act = act;
  }
}

/** The virtual time, and its timers. */
export class Agenda {
  /** The next timer is last. Most timers are due soon, so they pass few others, where a heap would move them through all its levels. */
  readonly #timers: Timer[] = [];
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
    return this.#timers.at(-1)?.atNs ?? null;
  }

  set(timer: Timer, atNs: number): void {
    this.clear(timer);
    timer.atNs = atNs;
    timer.order = this.#count++;
    timer.isSet = true;
    const timers = this.#timers;
    const place = this.#placeOf(timer);
    if (timers.length - place > nearCount) return void timers.splice(place, 0, timer);
    for (let at = timers.push(timer) - 1; at > place; at -= 1) timers[at] = timers[at - 1] as Timer;
    timers[place] = timer;
  }

  after(delayNs: number, act: () => void): void {
    this.set(new Timer(act), this.nowNs + delayNs);
  }

  clear(timer: Timer): void {
    if (!timer.isSet) return;
    timer.isSet = false;
    const timers = this.#timers;
    const place = this.#placeOf(timer);
    if (timers.length - place > nearCount) return void timers.splice(place, 1);
    for (let at = place + 1; at < timers.length; at += 1) timers[at - 1] = timers[at] as Timer;
    timers.pop();
  }

  runDue(): void {
    for (let next = this.#timers.at(-1); next !== undefined && next.atNs <= this.#nowNs; next = this.#timers.at(-1)) {
      this.clear(next);
      next.act();
    }
  }

  /** The number of timers that are later. The search starts at the end, with growing steps. */
  #placeOf(timer: Timer): number {
    const timers = this.#timers;
    let from = 0;
    let to = timers.length;
    for (let step = 1; from < to; step *= 2) {
      const at = Math.max(to - step, (from + to) >> 1);
      if (isEarlier(timer, timers[at] as Timer)) from = at + 1;
      else to = at;
    }
    return from;
  }
}

function isEarlier(one: Timer, other: Timer): boolean {
  return one.atNs < other.atNs || (one.atNs === other.atNs && one.order < other.order);
}
