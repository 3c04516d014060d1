/** The resource that ran out. */
export type Limit = 'time' | 'memory' | 'steps';

/** The progress of a check, for display. */
export type Progress = Readonly<{
  /** Operations decided so far: those in finished parts, plus the longest linearized prefix of the current part. */
  done: number;
  total: number;
  operationsPerSecond: number;
  /** Estimated from the current rate; null until there is a rate. */
  remainingMs: number | null;
}>;

/** The limits of a check. The clock is injected, so that the checker depends only on its arguments. */
export type BudgetOptions = Readonly<{
  /** A monotonic clock in milliseconds. */
  now: () => number;
  timeLimitMs: number;
  /** The most memory that deciders may hold in typed arrays at any time. */
  memoryLimitBytes: number;
  /** Steps of one search; default: no limit. */
  stepsMax?: number;
  /** Called at most once every `progressEveryMs`. */
  onProgress?: (progress: Progress) => void;
}>;

const progressEveryMs = 500;

/**
 * The remaining time and memory of a check. Deciders call `limitReached` every few thousand steps, and `reserve` before
 * they allocate or grow an array. Nothing else bounds typed arrays: the limits of a worker thread do not count them.
 */
export class Budget {
  readonly #now: () => number;
  readonly #onProgress: ((progress: Progress) => void) | undefined;
  readonly #startMs: number;
  #reportedMs: number;
  #heldBytes = 0;
  #peakBytes = 0;
  #finished = 0;
  #total = 0;
  readonly deadlineMs: number;
  readonly memoryLimitBytes: number;
  /** The step limit of one search. The code that divides time among parts sets it. */
  stepsMax: number;

  constructor({ now, timeLimitMs, memoryLimitBytes, stepsMax, onProgress }: BudgetOptions) {
    this.#now = now;
    this.#onProgress = onProgress;
    this.#startMs = now();
    this.#reportedMs = this.#startMs;
    this.deadlineMs = this.#startMs + timeLimitMs;
    this.memoryLimitBytes = memoryLimitBytes;
    this.stepsMax = stepsMax ?? Number.MAX_SAFE_INTEGER;
  }

  get elapsedMs(): number {
    return this.#now() - this.#startMs;
  }

  get freeBytes(): number {
    return this.memoryLimitBytes - this.#heldBytes;
  }

  get peakBytes(): number {
    return this.#peakBytes;
  }

  /** Reserves `bytes`. Returns false and reserves nothing if they do not fit. */
  reserve(bytes: number): boolean {
    if (bytes > this.freeBytes) return false;
    this.#heldBytes += bytes;
    this.#peakBytes = Math.max(this.#peakBytes, this.#heldBytes);
    return true;
  }

  /** Releases reserved bytes. */
  release(bytes: number): void {
    this.#heldBytes -= bytes;
  }

  /** Reads the clock. `done` is the length of the longest linearized prefix of the current part. */
  limitReached(done: number): Limit | null {
    const nowMs = this.#now();
    if (this.#onProgress && nowMs - this.#reportedMs >= progressEveryMs) {
      this.#reportedMs = nowMs;
      this.#onProgress(this.#progress(nowMs, done));
    }
    return nowMs > this.deadlineMs ? 'time' : null;
  }

  /** Sets the total number of operations to decide. */
  expect(total: number): void {
    this.#total = total;
  }

  /** Records that a part with `operations` operations has been decided. */
  finish(operations: number): void {
    this.#finished += operations;
  }

  #progress(nowMs: number, doneInPart: number): Progress {
    const done = this.#finished + doneInPart;
    const operationsPerSecond = (1000 * done) / Math.max(1, nowMs - this.#startMs);
    const remainingMs = done === 0 ? null : (1000 * (this.#total - done)) / operationsPerSecond;
    return { done, total: this.#total, operationsPerSecond, remainingMs };
  }
}
