/**
 * The cluster states found so far, in the order of their discovery. Each is a row of ids with the index of the previous
 * state on its path. Stored in typed arrays, since there are many millions of them.
 */
export class StateTable {
  readonly #width: number;
  #cells: Int32Array;
  #parents: Int32Array;
  /** Hash table with open addressing. A slot has the index of a state plus one (0: free), and its hash. */
  #slots: Int32Array;
  #size = 0;

  /** `width`: numbers per state. */
  constructor(width: number) {
    this.#width = width;
    this.#cells = new Int32Array(width * 1024);
    this.#parents = new Int32Array(1024);
    this.#slots = new Int32Array(4096);
  }

  get size(): number {
    return this.#size;
  }

  get sizeBytes(): number {
    return this.#cells.byteLength + this.#parents.byteLength + this.#slots.byteLength;
  }

  /** Copies state `index` into `cluster`. */
  read(index: number, cluster: Int32Array): void {
    const start = index * this.#width;
    for (let node = 0; node < this.#width; node += 1) cluster[node] = this.#cells[start + node] ?? 0;
  }

  /** Index of the previous state. -1: none. */
  parent(index: number): number {
    return this.#parents[index] ?? -1;
  }

  /** Returns false if `cluster` was already in the table. */
  add(cluster: Int32Array, parent: number): boolean {
    const hash = hashOf(cluster);
    const at = this.#find(cluster, hash);
    if (this.#slots[at] !== 0) return false;
    if (this.#size === this.#parents.length) this.#growStates();
    this.#cells.set(cluster, this.#size * this.#width);
    this.#parents[this.#size] = parent;
    this.#size += 1;
    this.#slots[at] = this.#size;
    this.#slots[at + 1] = hash;
    if (this.#size * 3 > this.#slots.length) this.#growSlots();
    return true;
  }

  has(cluster: Int32Array): boolean {
    return this.#slots[this.#find(cluster, hashOf(cluster))] !== 0;
  }

  /** The offset of the slot of `cluster`, or of the free slot that it would get. */
  #find(cluster: Int32Array, hash: number): number {
    const slots = this.#slots;
    const mask = slots.length - 2;
    for (let at = hash & mask; ; at = (at + 2) & mask) {
      const held = slots[at] ?? 0;
      if (held === 0 || (slots[at + 1] === hash && this.#holds(held - 1, cluster))) return at;
    }
  }

  #holds(index: number, cluster: Int32Array): boolean {
    const start = index * this.#width;
    for (let node = 0; node < this.#width; node += 1) if (this.#cells[start + node] !== cluster[node]) return false;
    return true;
  }

  #growStates(): void {
    const length = this.#parents.length * 2;
    const cells = new Int32Array(length * this.#width);
    cells.set(this.#cells);
    this.#cells = cells;
    const parents = new Int32Array(length);
    parents.set(this.#parents);
    this.#parents = parents;
  }

  #growSlots(): void {
    const old = this.#slots;
    const slots = new Int32Array(old.length * 2);
    const mask = slots.length - 2;
    for (let from = 0; from < old.length; from += 2) {
      const held = old[from] ?? 0;
      if (held === 0) continue;
      const hash = old[from + 1] ?? 0;
      let at = hash & mask;
      while (slots[at] !== 0) at = (at + 2) & mask;
      slots[at] = held;
      slots[at + 1] = hash;
    }
    this.#slots = slots;
  }
}

/** Faster than `set` for a few numbers. */
export function copyRow(from: Int32Array, to: Int32Array): void {
  for (let cell = 0; cell < from.length; cell += 1) to[cell] = from[cell] ?? 0;
}

function hashOf(cluster: Int32Array): number {
  let hash = 0;
  for (let cell = cluster.length - 1; cell >= 0; cell -= 1) {
    hash = Math.imul(hash ^ (cluster[cell] ?? 0), 0x85ebca6b);
    hash ^= hash >>> 15;
  }
  return hash;
}
