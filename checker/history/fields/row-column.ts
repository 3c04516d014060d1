/** Numbers by operation, which may be set in any order. Those that were never set are `unset`. */
export class RowColumn {
  readonly #unset: number;
  #entries: Float64Array | Int32Array = new Int32Array(0);

  /** `unset`: 0 for whole numbers, NaN for any numbers. */
  constructor(unset = 0) {
    this.#unset = unset;
  }

  get isUsed(): boolean {
    return this.#entries.length > 0;
  }

  at(id: number): number {
    return this.#entries[id] ?? this.#unset;
  }

  set(id: number, entry: number): void {
    if (id >= this.#entries.length) {
      const room = Math.max(2 * id, 64);
      const grown = this.#unset === 0 ? new Int32Array(room) : new Float64Array(room).fill(this.#unset);
      grown.set(this.#entries);
      this.#entries = grown;
    }
    this.#entries[id] = entry;
  }
}
