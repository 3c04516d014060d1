import { neverReturned } from '../../history/operation-table.ts';
import type { Decider } from '../decider.ts';
import type { ContainerValues } from './container-calls.ts';
import { type Contradiction, containerDecider, type Timeline } from './container-decider.ts';
import { Unfilled } from './unfilled.ts';

/**
 * Decides priority queues in which every value is put once. The greatest value affects no other, and may be taken only
 * when all others are gone. So a history has a legal order if and only if it has one without its greatest value, and
 * the take of that value has a moment at which no other value is certainly in the queue. (Calls that end before that
 * moment go before the take, the rest after it.) A value is certainly in the queue from the return of its put to the
 * invocation of its take. Processing values in increasing order thus needs only the union of these intervals for
 * smaller values.
 */
export const priorityHoles: Decider = containerDecider(
  {
    name: 'priority-holes',
    complexity: 'O(n log n)',
    source: 'Lee & Mathur, Efficient Decrease-and-Conquer Linearizability Monitoring (OOPSLA 2025): priority queues',
  },
  findContradiction,
);

function findContradiction(values: ContainerValues, { calls, end }: Timeline): Contradiction {
  const { count, putCall, putRet, takeCall, takeRet, takenBy } = values; // values are numbered in priority order
  const holes = new Unfilled(end); // gap g follows position g
  for (let value = 0; value < count; value++) {
    const taker = takenBy[value] ?? -1;
    const earliest = Math.max(takeCall[value] ?? 0, putCall[value] ?? 0);
    if (taker !== -1 && holes.from(earliest) >= (takeRet[value] ?? 0)) {
      return { conflict: [taker], why: 'it takes a value while a smaller one was present' };
    }
    holes.fill(Math.min(end, putRet[value] ?? 0), takeCall[value] === neverReturned ? end : (takeCall[value] ?? 0));
  }
  const wrong = values.empties.find((empty) => holes.from(calls.call[empty] ?? 0) >= (calls.ret[empty] ?? 0));
  return wrong === undefined
    ? null
    : { conflict: [wrong], why: 'it found the container empty, but a value was present the whole time' };
}
