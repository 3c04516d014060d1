import type { Patience } from '#foundation';
import type { Clock } from '#interfaces';

/** Waits until `condition` holds; false: not within `timeoutMs`. Unlike `waitUntil` it also works in virtual time. */
export async function waitOnClock(
  clock: Clock,
  condition: () => boolean | Promise<boolean>,
  { timeoutMs, everyMs = 20, signal }: Patience,
): Promise<boolean> {
  const untilNs = clock.nowNs() + timeoutMs * 1e6;
  for (;;) {
    if (await condition()) return true;
    if (clock.nowNs() >= untilNs) return false;
    await clock.sleep(everyMs, signal);
  }
}
