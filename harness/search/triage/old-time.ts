/** The bugs of the baseline are not the problem of the author of a change, so they get only this share of a hunt. */
const share = 1 / 4;

/** The time that a hunt may still spend on comparing and explaining what its baseline has too. */
export class OldTime {
  leftMs: number;

  /** `timeLimitMs`: of the hunt; null: it has none. */
  constructor(timeLimitMs: number | null) {
    this.leftMs = (timeLimitMs ?? Number.POSITIVE_INFINITY) * share;
  }

  /** `startMs`: a reading of `performance.now`. */
  spentSince(startMs: number): void {
    this.leftMs = Math.max(0, this.leftMs - (performance.now() - startMs));
  }
}
