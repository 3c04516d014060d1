import type { Budget } from '../budget.ts';

/** How one thing compares with another. */
export type Comparison = 'at least as good' | 'worse' | 'neither';

/** The set that has no crashed call. */
export const noneUsed = 0;

const parentAt = 0;
const classAt = 1;
const sizeAt = 2;
const nodeWords = 3;

/**
 * The sets of crashed calls that configurations have used, as a tree: a set is its parent and one more call of a class. A history may have
 * thousands of classes, but the sets that a search compares differ in a few calls. So the cost is their distance in the tree.
 */
export class UsedCrashes {
  readonly #budget: Budget;
  #nodes: Int32Array = new Int32Array(nodeWords);
  #end = nodeWords;
  /** Per class: how many of its calls are in the set of the last `seek`. */
  readonly counts: Int32Array;
  #sought = noneUsed;
  /** All 0, except during a comparison. */
  readonly #differences: Int32Array;

  constructor(classCount: number, budget: Budget) {
    this.#budget = budget;
    this.counts = new Int32Array(classCount);
    this.#differences = new Int32Array(classCount);
  }

  /** The set with one more call of a class; -1 if there is no room. */
  with(set: number, one: number): number {
    if (this.#end === this.#nodes.length && !this.#grow()) return -1;
    const added = this.#end;
    this.#nodes[added + parentAt] = set;
    this.#nodes[added + classAt] = one;
    this.#nodes[added + sizeAt] = this.sizeOf(set) + 1;
    this.#end += nodeWords;
    return added;
  }

  /** Forgets the set that `with` has made last. It must not have been sought. */
  dropLast(): void {
    this.#end -= nodeWords;
  }

  sizeOf(set: number): number {
    return this.#nodes[set + sizeAt] ?? 0;
  }

  seek(set: number): void {
    this.#addDifference(this.counts, set, this.#sought, 1);
    this.#sought = set;
  }

  /** A set is at least as good as another if it is a subset. */
  compare(set: number, other: number): Comparison {
    if (set === other) return 'at least as good';
    const moreInSet = this.#addDifference(this.#differences, set, other, 1);
    this.#addDifference(this.#differences, set, other, -1);
    if (moreInSet === 0) return 'at least as good';
    const surplus = this.sizeOf(set) - this.sizeOf(other);
    return moreInSet === surplus ? 'worse' : 'neither';
  }

  release(): void {
    this.#budget.release(this.#nodes.byteLength - 4 * nodeWords);
  }

  /** Adds `sign` for each call of `set`, and subtracts it for each of `other`. Returns the growth of the sum of the positive counts. */
  #addDifference(counts: Int32Array, set: number, other: number, sign: number): number {
    const nodes = this.#nodes;
    let growth = 0;
    while (set !== other) {
      // A set is younger than its parent, so the younger one is no ancestor of the other.
      const node = Math.max(set, other);
      const one = nodes[node + classAt] ?? 0;
      const before = counts[one] ?? 0;
      const after = before + (node === set ? sign : -sign);
      counts[one] = after;
      growth += Math.max(0, after) - Math.max(0, before);
      if (node === set) set = nodes[node + parentAt] ?? noneUsed;
      else other = nodes[node + parentAt] ?? noneUsed;
    }
    return growth;
  }

  #grow(): boolean {
    const old = this.#nodes;
    const length = Math.max(64 * nodeWords, 2 * old.length);
    if (!this.#budget.reserve(4 * (length - old.length))) return false;
    this.#nodes = new Int32Array(length);
    this.#nodes.set(old);
    return true;
  }
}
