import { ColumnMemory } from './column-memory.ts';

/** A copy of a full array with more room. Doubling keeps the cost per entry constant. */
function grown<T extends Int32Array | Float64Array>(full: T, kind: new (room: number) => T, memory: ColumnMemory): T {
  const room = Math.max(2 * full.length, 1024);
  memory.take(room * full.BYTES_PER_ELEMENT);
  const entries = new kind(room);
  entries.set(full);
  memory.release(full.byteLength);
  return entries;
}

/** A growable typed array of integers. */
export class Int32Column {
  readonly #memory: ColumnMemory;
  #entries: Int32Array = new Int32Array(0);
  length = 0;

  /** `memory` counts the column and its copies. Default: not counted. */
  constructor(memory: ColumnMemory = new ColumnMemory()) {
    this.#memory = memory;
  }

  /** @throws HistoryError HISTORY_TOO_LARGE */
  push(entry: number): void {
    if (this.length === this.#entries.length) this.#entries = grown(this.#entries, Int32Array, this.#memory);
    this.#entries[this.length++] = entry;
  }

  at(row: number): number {
    return this.#entries[row] ?? -1;
  }

  set(row: number, entry: number): void {
    this.#entries[row] = entry;
  }

  /** A copy without spare capacity. @throws HistoryError HISTORY_TOO_LARGE */
  toArray(): Int32Array {
    this.#memory.take(this.length * Int32Array.BYTES_PER_ELEMENT);
    return this.#entries.slice(0, this.length);
  }
}

/** A growable typed array of doubles. */
export class Float64Column {
  readonly #memory: ColumnMemory;
  #entries: Float64Array = new Float64Array(0);
  length = 0;

  /** `memory` counts the column and its copies. Default: not counted. */
  constructor(memory: ColumnMemory = new ColumnMemory()) {
    this.#memory = memory;
  }

  /** @throws HistoryError HISTORY_TOO_LARGE */
  push(entry: number): void {
    if (this.length === this.#entries.length) this.#entries = grown(this.#entries, Float64Array, this.#memory);
    this.#entries[this.length++] = entry;
  }

  set(row: number, entry: number): void {
    this.#entries[row] = entry;
  }

  /** A copy without spare capacity. @throws HistoryError HISTORY_TOO_LARGE */
  toArray(): Float64Array {
    this.#memory.take(this.length * Float64Array.BYTES_PER_ELEMENT);
    return this.#entries.slice(0, this.length);
  }
}
