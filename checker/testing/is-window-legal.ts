import { Budget } from '../linearizability/budget.ts';
import type { Calls } from '../linearizability/decider.ts';
import { RegisterMoves } from '../linearizability/register/register-moves.ts';
import { RegisterSearch } from '../linearizability/register/register-search.ts';
import { startOfWindow } from '../linearizability/register/search-start.ts';
import { timeline } from '../linearizability/register/timeline.ts';

/**
 * Whether the last `lastEvents` events of a history (up to all) have a legal order from `startOfWindow`. They must if
 * the whole history has one. Meant for tests and fuzzing, since `justInTime` tries windows only when it is stuck.
 */
export function isWindowLegal(calls: Calls, lastEvents: number): boolean {
  const line = timeline(calls);
  const end = line.events.length;
  const start = startOfWindow(line, Math.max(0, end - lastEvents));
  const budget = new Budget({ now: () => 0, timeLimitMs: 1, memoryLimitBytes: 2 ** 40 });
  const search = new RegisterSearch(line, new RegisterMoves(line), budget, { start, end, crashes: 'sparing' });
  return search.run({ stepsMax: Infinity, patience: Infinity }) === 'order found';
}
