import { setTimeout as delay } from 'node:timers/promises';

const pauseMsMax = 20;

/** The first result of `look` that is not null; null after `waitMs`. */
export async function poll<Result>(look: () => Result | null, waitMs: number): Promise<Result | null> {
  const endMs = performance.now() + waitMs;
  for (let pauseMs = 1; ; pauseMs = Math.min(2 * pauseMs, pauseMsMax)) {
    const result = look();
    if (result !== null || performance.now() >= endMs) return result;
    await delay(pauseMs);
  }
}
