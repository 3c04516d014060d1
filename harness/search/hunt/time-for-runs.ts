/** A comparison takes about so many runs. The shares are of the time limit. */
const reserve = { runs: 10, usualShare: 1 / 8, mostShare: 1 / 5 } as const;
const samplesKept = 20;

/** Keeps time back at the end of a hunt whose failures need further runs before they count as new or old. Pure. */
export class TimeForRuns {
  readonly #timeLimitMs: number;
  #tookMs: readonly number[] = [];

  constructor(timeLimitMs: number | null) {
    this.#timeLimitMs = timeLimitMs ?? 0;
  }

  /** Takes the time of a run. */
  learn(tookMs: number): void {
    this.#tookMs = [...this.#tookMs, tookMs].slice(-samplesKept);
  }

  /** No run begins with less time left. `isOwed`: the hunt would be `unknown` without more runs, so it has nothing to lose. */
  reserveMs(isOwed: boolean): number {
    if (isOwed) return 0;
    const sorted = this.#tookMs.toSorted((one, other) => one - other);
    const [usualMs = 0, longestMs = 0] = [sorted[Math.floor(sorted.length / 2)], sorted.at(-1)];
    // An old failure is mostly decided by one more run of the same length.
    const forOldMs = Math.min(2 * longestMs, this.#timeLimitMs * reserve.mostShare);
    return Math.max(forOldMs, Math.min(reserve.runs * usualMs, this.#timeLimitMs * reserve.usualShare));
  }
}
