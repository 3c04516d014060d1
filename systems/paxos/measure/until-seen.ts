import type { Clock } from '#ports';

const everyMs = 20;

/** Waits until `condition` holds, in the time of a cluster, which may be virtual. False after `timeoutMs`. */
export async function untilSeen(
  clock: Clock,
  condition: () => Promise<boolean>,
  { timeoutMs, signal }: Readonly<{ timeoutMs: number; signal: AbortSignal }>,
): Promise<boolean> {
  const deadlineNs = clock.nowNs() + timeoutMs * 1e6;
  for (;;) {
    if (await condition()) return true;
    if (clock.nowNs() >= deadlineNs) return false;
    await clock.sleep(everyMs, signal);
  }
}
