import { neverReturned } from '../../history/operation-table.ts';
import type { Decision } from '../decider.ts';
import { registerKind } from './register-calls.ts';
import type { Timeline } from './timeline.ts';

/**
 * The decision when no order gets past the return at `event`, where the register could only hold one of `states`. The
 * returning call conflicts with the last producer of each of these values and of the value it saw, and with all
 * concurrent changes, which might have produced that value. Calls are identified by their number in the timeline. O(n).
 */
export function registerMisfit(
  { calls, events }: Timeline,
  event: number,
  states: ReadonlySet<number>,
): Extract<Decision, { kind: 'not-linearizable' }> {
  const { size, kind, a, b, call, ret } = calls;
  const misfit = (events[event] ?? 0) >> 1;
  const lastMaker = new Map<number, number>();
  const inTheWay = new Set<number>();
  for (let i = 0; i < size && (call[i] ?? 0) < (ret[misfit] ?? 0); i++) {
    if (i === misfit || (kind[i] !== registerKind.write && kind[i] !== registerKind.cas)) continue;
    const left = (kind[i] === registerKind.cas ? b[i] : a[i]) ?? 0;
    if (left === a[misfit] || states.has(left)) lastMaker.set(left, i);
    if (ret[i] !== neverReturned && (ret[i] ?? 0) > (call[misfit] ?? 0)) inTheWay.add(i);
  }
  for (const maker of lastMaker.values()) inTheWay.add(maker);
  const why =
    kind[misfit] === registerKind.failedCas
      ? 'in every order the register held the value that it expected'
      : 'in every order the register held a value other than the one it found';
  return {
    kind: 'not-linearizable',
    conflict: [misfit, ...[...inTheWay].toSorted((one, other) => one - other)],
    why,
  };
}
