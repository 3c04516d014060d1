import { storeFull } from '#foundation';

const everyMs = 2000;

/** Watches the free space of the store during a run, because a node that could not write its files is not to blame. */
export class RoomWatch implements Disposable {
  readonly #store: string;
  readonly #full = new AbortController();
  readonly #timer = setInterval(() => this.#look(), everyMs).unref();

  constructor(store: string) {
    this.#store = store;
  }

  /** A signal that aborts with the given one, or when the store is full. */
  orFull(signal: AbortSignal): AbortSignal {
    return AbortSignal.any([signal, this.#full.signal]);
  }

  /** @throws UsageError if the store is or was full, or if `error` shows that */
  throwIfFull(error?: unknown): void {
    this.#look(error);
    this.#full.signal.throwIfAborted();
  }

  [Symbol.dispose](): void {
    clearInterval(this.#timer);
  }

  #look(error?: unknown): void {
    const full = storeFull(this.#store, error);
    if (full !== null) this.#full.abort(full);
  }
}
