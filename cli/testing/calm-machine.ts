import { availableParallelism, loadavg } from 'node:os';
import { beforeAll } from 'vitest';
import { waitUntil } from '#foundation';
import { hostLoadUsual } from '#harness/judge/testing';

const calmingMs = 120_000;

/** An outage on a busy machine is no proof. The load is an average over a minute, so it still counts the tests that came before. */
export function beginOnCalmMachine(): void {
  const isCalm = (): boolean => (loadavg()[0] ?? 0) < (hostLoadUsual - 1) * availableParallelism();
  beforeAll(async () => {
    await waitUntil(isCalm, { timeoutMs: calmingMs, everyMs: 1000 });
  }, 2 * calmingMs);
}
