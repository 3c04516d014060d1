import { none } from '../transaction-table.ts';

/** Items are numbers below `itemCount`. Each has a place in the current order, below `placeCount`. */
type Items = Readonly<{ itemCount: number; placeCount: number; placeOf: (item: number) => number }>;

/**
 * The items that the search has to look at. Those that need a guess wait until no other is left. The earliest comes first: mending moves vertices
 * back, so a sweep from the end would drag more and more of them along.
 */
export class Agenda {
  readonly #fresh: Queue;
  readonly #postponed: Queue;

  constructor(items: Items) {
    this.#fresh = new Queue(items);
    this.#postponed = new Queue(items);
  }

  get isEmpty(): boolean {
    return this.#fresh.isEmpty && this.#postponed.isEmpty;
  }

  /** Whether the next item is a postponed one. */
  get mayGuess(): boolean {
    return this.#fresh.isEmpty;
  }

  add(item: number): void {
    this.#fresh.add(item);
  }

  postpone(item: number): void {
    this.#postponed.add(item);
  }

  /** Undefined if the agenda is empty. */
  take(): number | undefined {
    return this.#fresh.take() ?? this.#postponed.take();
  }
}

/** Places this close to each other share a list. */
const placesPerList = 16;
const absent = -2;

/** Holds each item at most once, at the place that it had when it came. */
class Queue {
  readonly #first: Int32Array;
  readonly #next: Int32Array;
  readonly #placeOf: (item: number) => number;
  #earliest = 0;
  #size = 0;

  constructor({ itemCount, placeCount, placeOf }: Items) {
    this.#first = new Int32Array(1 + Math.floor(placeCount / placesPerList)).fill(none);
    this.#next = new Int32Array(itemCount).fill(absent);
    this.#placeOf = placeOf;
  }

  get isEmpty(): boolean {
    return this.#size === 0;
  }

  add(item: number): void {
    if (this.#next[item] !== absent) return;
    const list = Math.max(0, Math.floor(this.#placeOf(item) / placesPerList));
    this.#next[item] = this.#first[list] ?? none;
    this.#first[list] = item;
    if (this.#size++ === 0 || list < this.#earliest) this.#earliest = list;
  }

  take(): number | undefined {
    if (this.#size === 0) return undefined;
    while (this.#first[this.#earliest] === none) this.#earliest++;
    const item = this.#first[this.#earliest] ?? 0;
    this.#first[this.#earliest] = this.#next[item] ?? none;
    this.#next[item] = absent;
    this.#size--;
    return item;
  }
}
