import { HistoryError } from './history-error.ts';

/** Limits the memory of all growing columns together, because the limits of a thread do not count typed arrays. */
export class ColumnMemory {
  readonly #limitBytes: number;
  #heldBytes = 0;

  /** Default: no limit. */
  constructor(limitBytes: number = Number.POSITIVE_INFINITY) {
    this.#limitBytes = limitBytes;
  }

  /** Call this before allocating an array. @throws HistoryError HISTORY_TOO_LARGE if it would exceed the limit */
  take(bytes: number): void {
    this.#heldBytes += bytes;
    if (this.#heldBytes <= this.#limitBytes) return;
    const limitMegabytes = Math.floor(this.#limitBytes / 2 ** 20);
    throw new HistoryError(
      'HISTORY_TOO_LARGE',
      `expected a history that fits into ${limitMegabytes} MB, found a longer one`,
    );
  }

  /** Call this when an array is left to the garbage collector. */
  release(bytes: number): void {
    this.#heldBytes -= bytes;
  }
}
