import type { GuardLimit } from './guard-data.ts';

/** `stuckMs`: since the main thread last ran its timers. `abortedMs`: since it handled the second signal. `signals`: handled or not. */
export type CommandState = GuardLimit &
  Readonly<{ elapsedMs: number; stuckMs: number; abortedMs: number; signals: number }>;

const patience = { stuckMs: 30_000, stuckAfterTwoSignalsMs: 8000, abortMs: 60_000, overtimeMs: 300_000 } as const;
const usualLimitMs = 600_000;

/** Why a command has to be killed now, as the end of a sentence; null: it may go on. */
export function reasonToKill(state: CommandState): string | null {
  const { elapsedMs, stuckMs, abortedMs, signals, timeLimitMs, hasRealLimit } = state;
  const stuck = `its main thread has been stuck for ${Math.round(stuckMs / 1000)} s`;
  if (signals >= 2 && stuckMs >= patience.stuckAfterTwoSignalsMs) return `it was aborted, and ${stuck}`;
  if (abortedMs >= patience.abortMs) return `it did not end within ${patience.abortMs / 1000} s after it was aborted`;
  // The report of a long run may take long, too.
  const isStuck = stuckMs >= Math.max(patience.stuckMs, (elapsedMs - stuckMs) / 4);
  const limitMs = timeLimitMs ?? usualLimitMs;
  if (isStuck && signals > 0) return `it was interrupted, and ${stuck}`;
  if (isStuck && elapsedMs >= limitMs) return `${stuck}. A client or a model may have an endless loop`;
  const isLate = hasRealLimit && timeLimitMs !== null && elapsedMs >= 1.1 * timeLimitMs + patience.overtimeMs;
  return isLate ? 'it went on long after its time limit' : null;
}
