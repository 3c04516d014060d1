import type { Clock } from '#ports';

/** Time advances only during a sleep. */
export class TestClock implements Clock {
  #nowMs = 0;

  nowNs(): number {
    return this.#nowMs * 1e6;
  }

  wallMs(): number {
    return this.#nowMs;
  }

  async sleep(delayMs: number): Promise<void> {
    this.#nowMs += delayMs;
    await new Promise(setImmediate);
  }
}
