import { firstWhere } from '#foundation';
import type { Operation } from '../history/operation.ts';
import { readsAndWrites } from './reads-and-writes.ts';
import { type Counts, countsOf } from './summarize-operations.ts';

/** A period of the run, for example during a fault or after a heal. In nanoseconds since the run began. */
export type TimeWindow = Readonly<{ name: string; kind: string; startNs: number; endNs: number }>;

/** The operations in one window. An operation counts if it was both invoked and completed in the window. */
export type Availability = Readonly<{
  window: TimeWindow;
  counts: Counts;
  /** Includes transactions that read. Those that also write count in `okWrites` too. */
  okReads: number;
  /** Writes, cas, and transactions that write. */
  okWrites: number;
  /** The longest time in the window without a successful operation; the whole window if none succeeded. */
  longestGapMs: number;
}>;

/** The availability in each of `windows`, in their order. Windows may overlap. */
export function measureAvailability(
  operations: readonly Operation[],
  windows: readonly TimeWindow[],
): readonly Availability[] {
  const byEnd = operations.filter(hasEnded).sort((one, other) => one.completeNs - other.completeNs);
  const endAt = (place: number): number => byEnd[place]?.completeNs ?? 0;
  return windows.map((window) => {
    const from = firstWhere(0, byEnd.length, (place) => endAt(place) >= window.startNs);
    const until = firstWhere(from, byEnd.length, (place) => endAt(place) > window.endNs);
    const ended = byEnd.slice(from, until);
    const inside = ended.filter(({ invokeNs }) => invokeNs >= window.startNs);
    const ok = inside.filter(({ type }) => type === 'ok');
    const done = ok.map(readsAndWrites);
    return {
      window,
      counts: countsOf(inside),
      okReads: done.filter(({ reads }) => reads).length,
      okWrites: done.filter(({ writes }) => writes).length,
      longestGapMs: longestGapNs(ended, window) / 1e6,
    };
  });
}

type Ended = Operation & Readonly<{ completeNs: number }>;

function hasEnded(operation: Operation): operation is Ended {
  return operation.completeNs !== null;
}

/** `ended`: the operations that complete in the window, in that order, even if they began earlier. */
function longestGapNs(ended: readonly Ended[], { startNs, endNs }: TimeWindow): number {
  const moments = [startNs, ...ended.filter(({ type }) => type === 'ok').map(({ completeNs }) => completeNs), endNs];
  return moments.reduce((longest, moment, place) => Math.max(longest, moment - (moments[place - 1] ?? moment)), 0);
}
