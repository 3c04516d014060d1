import type { Clock } from '#interfaces';

/**
 * Compares the host's wall clock with its monotonic clock. If the wall clock is set during a run, clock skew of the nodes cannot
 * be attributed to the nemesis.
 */
export class HostClockGuard {
  readonly #clock: Clock;
  #fromMs = Number.POSITIVE_INFINITY;
  #toMs = Number.NEGATIVE_INFINITY;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.look();
  }

  /** The largest change in the offset between the two clocks from one sample to the next. */
  get movedMs(): number {
    return Math.max(0, this.#toMs - this.#fromMs);
  }

  /** Reads the monotonic clock before and after the wall clock, so that a pause of this process does not count as a change. */
  look(): void {
    const beforeMs = this.#clock.nowNs() / 1e6;
    const wallMs = this.#clock.wallMs();
    const afterMs = this.#clock.nowNs() / 1e6;
    this.#fromMs = Math.min(this.#fromMs, wallMs - beforeMs);
    this.#toMs = Math.max(this.#toMs, wallMs - afterMs);
  }
}
