import { SystemClock } from './system-clock.ts';

/** `pauseShare`: a pause lasts at least this share of the time so far (default: 0). */
export type Patience = Readonly<{ timeoutMs: number; everyMs?: number; pauseShare?: number; signal?: AbortSignal }>;

/**
 * Tests `condition` every `everyMs` (default 20) until it holds. Returns false if it does not hold within `timeoutMs`.
 * Rejects with the reason of `signal` if that aborts first.
 */
export async function waitUntil(
  condition: () => boolean | Promise<boolean>,
  { timeoutMs, everyMs = 20, pauseShare = 0, signal }: Patience,
): Promise<boolean> {
  const clock = new SystemClock();
  for (;;) {
    signal?.throwIfAborted();
    if (await condition()) return true;
    const waitedMs = clock.nowNs() / 1e6;
    if (waitedMs >= timeoutMs) return false;
    await clock.sleep(Math.max(everyMs, Math.round(Math.min(waitedMs * pauseShare, timeoutMs - waitedMs))));
  }
}
