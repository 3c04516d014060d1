/** The items that the search has to look at, the newest first. Those that need a guess wait until no other is left. */
export class Agenda {
  readonly #fresh: number[] = [];
  readonly #postponed: number[] = [];
  readonly #isFresh: Uint8Array;

  /** Items are numbers below `itemCount`. */
  constructor(itemCount: number) {
    this.#isFresh = new Uint8Array(itemCount);
  }

  get isEmpty(): boolean {
    return this.#fresh.length + this.#postponed.length === 0;
  }

  /** Whether the next item is a postponed one. */
  get mayGuess(): boolean {
    return this.#fresh.length === 0;
  }

  add(item: number): void {
    if (this.#isFresh[item] === 1) return;
    this.#isFresh[item] = 1;
    this.#fresh.push(item);
  }

  postpone(item: number): void {
    this.#postponed.push(item);
  }

  /** Undefined if the agenda is empty. */
  take(): number | undefined {
    const item = this.#fresh.pop() ?? this.#postponed.pop();
    if (item !== undefined) this.#isFresh[item] = 0;
    return item;
  }
}
