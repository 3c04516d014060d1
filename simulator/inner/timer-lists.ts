/** The timers that have the same duration, in the order of their starts. `order` decides between lists that expire together. */
type List = { readonly ms: number; readonly timers: Set<InnerTimer>; expiryMs: number; order: number };

/** The timers of the inner controller. Those that end in the same millisecond run in the order of Node's `internal/timers`. */
export class TimerLists {
  readonly #nowMs: () => number;
  readonly #lists = new Map<number, List>();
  #count = 0;

  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
  }

  /** Null: no timer is set. */
  get nextMs(): number | null {
    return this.#first()?.expiryMs ?? null;
  }

  insert(timer: InnerTimer): void {
    const { ms } = timer;
    timer.startMs = this.#nowMs();
    const list = this.#lists.get(ms) ?? { ms, timers: new Set(), expiryMs: timer.startMs + ms, order: this.#count++ };
    this.#lists.set(ms, list);
    list.timers.delete(timer);
    list.timers.add(timer);
  }

  remove(timer: InnerTimer): void {
    const list = this.#lists.get(timer.ms);
    list?.timers.delete(timer);
    if (timer.hasRef() && list?.timers.size === 0) this.#lists.delete(timer.ms);
  }

  /** `drain` runs the reactions to a timer. The caller does that for the last one. */
  runDue(drain: () => void): void {
    const nowMs = this.#nowMs();
    for (let list = this.#first(), isFirst = true; list !== null && list.expiryMs <= nowMs; list = this.#first()) {
      if (!isFirst) drain();
      isFirst = false;
      this.#runList(list, nowMs, drain);
    }
  }

  #runList(list: List, nowMs: number, drain: () => void): void {
    let isFirst = true;
    for (const timer of list.timers) {
      if (nowMs - timer.startMs < list.ms) {
        [list.expiryMs, list.order] = [timer.startMs + list.ms, this.#count++];
        return;
      }
      if (!isFirst) drain();
      isFirst = false;
      list.timers.delete(timer);
      timer.fire();
    }
    if (this.#lists.get(list.ms) === list) this.#lists.delete(list.ms);
  }

  #first(): List | null {
    let first: List | null = null;
    for (const list of this.#lists.values())
      if (first === null || (list.expiryMs - first.expiryMs || list.order - first.order) < 0) first = list;
    return first;
  }
}

/** The result of `setTimeout` and `setInterval`. */
export class InnerTimer {
  readonly ms: number;
  startMs = 0;
  readonly #lists: TimerLists;
  readonly #repeats: boolean;
  /** Null: it is cleared. */
  #act: (() => void) | null;
  #hasRef = true;

  constructor(lists: TimerLists, act: () => void, ms: number, repeats: boolean = false) {
    this.ms = ms >= 1 && ms < 2 ** 31 ? Math.trunc(ms) : 1;
    this.#lists = lists;
    this.#repeats = repeats;
    this.#act = act;
    lists.insert(this);
  }

  fire(): void {
    this.#act?.();
    if (this.#repeats) this.refresh();
  }

  refresh(): this {
    if (this.#act !== null) this.#lists.insert(this);
    return this;
  }

  close(): this {
    if (this.#act !== null) this.#lists.remove(this);
    this.#act = null;
    return this;
  }

  ref(): this {
    this.#hasRef = true;
    return this;
  }

  unref(): this {
    this.#hasRef = false;
    return this;
  }

  hasRef(): boolean {
    return this.#hasRef;
  }

  [Symbol.dispose](): void {
    this.close();
  }
}
