import type { Decider } from '../decider.ts';
import { emptyBesideValues } from './certain-stays.ts';
import type { ContainerValues } from './container-calls.ts';
import { type Contradiction, containerDecider } from './container-decider.ts';

/**
 * Decides FIFO queues in which every value is put once. A legal order exists if and only if no value is taken twice or
 * before it is put, no value overtakes another (put after it but taken before it, both in real time), and no call finds
 * the queue empty while, throughout that call, at least one value is certainly in it. A value is certainly in the queue
 * from the return of its put to the invocation of its take.
 */
export const queueIntervals: Decider = containerDecider(
  {
    name: 'queue-intervals',
    complexity: 'O(n log n)',
    source: 'Bouajjani, Emmi, Enea & Hamza, On Reducing Linearizability to State Reachability (2015), section 4',
  },
  (values, { calls }) => passedValue(values) ?? emptyBesideValues(values, calls),
);

/** Finds a value that was put after another but taken before it. Sweeps the values in put order. */
function passedValue({ count, putCall, putRet, takeCall, takeRet, putBy, takenBy }: ContainerValues): Contradiction {
  const byPutRet = sortedBy(putRet, count);
  const byPutCall = sortedBy(putCall, count);
  let latest = -1; // the last value to be taken among those put before the current one
  let next = 0;
  for (const value of byPutCall) {
    for (; next < count; next++) {
      const earlier = byPutRet[next] ?? 0;
      if ((putRet[earlier] ?? 0) >= (putCall[value] ?? 0)) break;
      if (latest === -1 || (takeCall[earlier] ?? 0) > (takeCall[latest] ?? 0)) latest = earlier;
    }
    if (latest !== -1 && (takeCall[latest] ?? 0) > (takeRet[value] ?? 0)) {
      const calls = [takenBy[value], takenBy[latest], putBy[latest], putBy[value]];
      return {
        conflict: calls.flatMap((call) => (call === undefined || call === -1 ? [] : [call])),
        why: 'it takes a value that was put after another one, which was still there',
      };
    }
  }
  return null;
}

function sortedBy(column: Int32Array, count: number): Int32Array {
  return new Int32Array(count).map((_, each) => each).sort((one, other) => (column[one] ?? 0) - (column[other] ?? 0));
}
