/** A slot has the two ids and the result plus one; 0: the slot is free. */
const slotWidth = 3;

/** Maps pairs of ids to ids. A `Map` would need keys beyond 31 bits, each of which is allocated on the heap. */
export class PairTable {
  #cells = new Int32Array(slotWidth * 256);
  #mask = 255;
  #size = 0;

  /** -1: the pair is unknown. */
  get(one: number, other: number): number {
    return (this.#cells[this.#find(one, other) + 2] ?? 0) - 1;
  }

  /** Adds an unknown pair, and returns `result`. */
  add(one: number, other: number, result: number): number {
    this.#size += 1;
    if (this.#size * 2 > this.#mask) this.#grow();
    this.#cells.set([one, other, result + 1], this.#find(one, other));
    return result;
  }

  /** Numbers pairs from 0, in the order in which they are first seen. */
  idOf(one: number, other: number): number {
    const known = this.get(one, other);
    return known >= 0 ? known : this.add(one, other, this.#size);
  }

  #find(one: number, other: number): number {
    const cells = this.#cells;
    const hash = Math.imul(Math.imul(one, 0x9e3779b1) ^ other, 0x85ebca6b);
    for (let slot = hash ^ (hash >>> 15); ; slot += 1) {
      const at = (slot & this.#mask) * slotWidth;
      if (cells[at + 2] === 0 || (cells[at] === one && cells[at + 1] === other)) return at;
    }
  }

  #grow(): void {
    const old = this.#cells;
    this.#cells = new Int32Array(old.length * 2);
    this.#mask = this.#mask * 2 + 1;
    for (let at = 0; at < old.length; at += slotWidth) {
      if (old[at + 2] !== 0)
        this.#cells.set(old.subarray(at, at + slotWidth), this.#find(old[at] ?? 0, old[at + 1] ?? 0));
    }
  }
}
