/** The integers in [0, end), which are gradually filled. Implemented as a union-find forest (Tarjan). */
export class Unfilled {
  readonly #next: Int32Array;

  constructor(end: number) {
    this.#next = new Int32Array(end + 1).map((_, place) => place);
  }

  /** The first number from `place` on that is not filled; `end` when there is none. Amortised near O(1). */
  from(place: number): number {
    const next = this.#next;
    let found = place;
    while (next[found] !== found) {
      next[found] = next[next[found] ?? 0] ?? 0;
      found = next[found] ?? 0;
    }
    return found;
  }

  /** Fills all numbers in [first, end). */
  fill(first: number, end: number): void {
    for (let place = this.from(first); place < end; place = this.from(place)) this.#next[place] = place + 1;
  }
}
