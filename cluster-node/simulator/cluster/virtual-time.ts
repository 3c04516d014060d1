const firstCapacity = 256;

/**
 * Virtual time: an event queue, and a clock that jumps from one event to the next. Events with equal times run in the order
 * of scheduling. Every simulated event passes through here, so it is written for speed: the queue is a binary heap in three
 * parallel typed arrays, so that reordering it touches only numbers and no objects.
 */
export class VirtualTime {
  /** The due time of each entry, its number in the order of scheduling, and the index of its task. */
  #times = new Float64Array(firstCapacity);
  #orders = new Float64Array(firstCapacity);
  /** A permutation: the entries beyond `#size` hold the free indices of `#tasks`. */
  #slots = Int32Array.from({ length: firstCapacity }, (_, slot) => slot);
  #size = 0;
  readonly #tasks: ((() => void) | undefined)[] = [];
  /**
   * The tasks to run before time advances, in order; only the first `#soonCount` are valid. The array is never shortened,
   * since it would have to grow again immediately.
   */
  readonly #soon: (() => void)[] = [];
  #soonCount = 0;
  #nowMs = 0;
  #order = 0;

  get nowMs(): number {
    return this.#nowMs;
  }

  /** The time of the next event, or null. */
  get nextAtMs(): number | null {
    if (this.#soonCount > 0) return this.#nowMs;
    return this.#size > 0 ? (this.#times[0] ?? null) : null;
  }

  after(delayMs: number, run: () => void): void {
    const atMs = this.#nowMs + (delayMs > 0 ? delayMs : 0);
    let at = this.#size;
    if (at === this.#times.length) this.#grow();
    const times = this.#times;
    const orders = this.#orders;
    const slots = this.#slots;
    const slot = slots[at] ?? 0;
    this.#tasks[slot] = run;
    this.#size += 1;
    // this entry is the newest, so it moves only past entries that are due strictly later
    while (at > 0) {
      const parent = (at - 1) >> 1;
      const parentMs = times[parent] ?? 0;
      if (parentMs <= atMs) break;
      times[at] = parentMs;
      orders[at] = orders[parent] ?? 0;
      slots[at] = slots[parent] ?? 0;
      at = parent;
    }
    times[at] = atMs;
    orders[at] = this.#order;
    slots[at] = slot;
    this.#order += 1;
  }

  /** Runs `run` at the current time, after the current event has finished. */
  soon(run: () => void): void {
    this.#soon[this.#soonCount] = run;
    this.#soonCount += 1;
  }

  /** Runs the next event and the tasks that it passes to `soon`. Returns false if there is no event. */
  step(): boolean {
    if (this.#soonCount > 0) {
      this.#runSoon();
      return true;
    }
    if (this.#size === 0) return false;
    const slot = this.#slots[0] ?? 0;
    const task = this.#tasks[slot];
    this.#tasks[slot] = undefined;
    this.#nowMs = this.#times[0] ?? 0;
    this.#removeFirst();
    task?.();
    if (this.#soonCount > 0) this.#runSoon();
    return true;
  }

  #runSoon(): void {
    const soon = this.#soon;
    for (let at = 0; at < this.#soonCount; at += 1) soon[at]?.();
    this.#soonCount = 0;
  }

  /** Moves the last entry to the root, and sifts it down. */
  #removeFirst(): void {
    const times = this.#times;
    const orders = this.#orders;
    const slots = this.#slots;
    this.#size -= 1;
    const size = this.#size;
    if (size === 0) return;
    const lastSlot = slots[size] ?? 0;
    slots[size] = slots[0] ?? 0;
    const lastMs = times[size] ?? 0;
    const lastOrder = orders[size] ?? 0;
    let at = 0;
    for (;;) {
      let child = 2 * at + 1;
      if (child >= size) break;
      let childMs = times[child] ?? 0;
      const right = child + 1;
      if (right < size) {
        const rightMs = times[right] ?? 0;
        if (rightMs < childMs || (rightMs === childMs && (orders[right] ?? 0) < (orders[child] ?? 0))) {
          child = right;
          childMs = rightMs;
        }
      }
      if (childMs > lastMs || (childMs === lastMs && (orders[child] ?? 0) > lastOrder)) break;
      times[at] = childMs;
      orders[at] = orders[child] ?? 0;
      slots[at] = slots[child] ?? 0;
      at = child;
    }
    times[at] = lastMs;
    orders[at] = lastOrder;
    slots[at] = lastSlot;
  }

  #grow(): void {
    this.#times = grown(this.#times);
    this.#orders = grown(this.#orders);
    const slots = this.#slots;
    this.#slots = Int32Array.from({ length: this.#times.length }, (_, at) => slots[at] ?? at);
  }
}

function grown(numbers: Float64Array): Float64Array<ArrayBuffer> {
  const larger = new Float64Array(numbers.length * 2);
  larger.set(numbers);
  return larger;
}
