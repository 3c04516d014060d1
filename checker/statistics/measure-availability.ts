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

/**
 * The availability in each of `windows`, in their order. Windows may overlap.
 *
 * ```ts
 * import { measureAvailability, pairOps, readHistory } from 'ballotproof/checker';
 *
 * const { ops } = await readHistory('history.jsonl');
 * const fault = { name: 'kill n1', kind: 'kill', startNs: 0, endNs: 2_000_000 };
 * const [during] = measureAvailability(pairOps(ops), [fault]);
 * console.log(during?.counts.ok, during?.longestGapMs); // → 2 1.997
 * ```
 */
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

/**
 * The windows between faults, each from a heal to the next injection (or to `endNs`). A window is named after the fault that ended
 * last. If faults overlap, the window begins when all of them have ended.
 *
 * ```ts
 * import { windowsAfterHeals } from 'ballotproof/checker';
 *
 * const fault = { name: 'kill n1', kind: 'kill', startNs: 0, endNs: 2_000_000 };
 * console.log(windowsAfterHeals([fault], 9_000_000).map(({ name }) => name)); // → [ 'after kill n1' ]
 * ```
 */
export function windowsAfterHeals(faults: readonly TimeWindow[], endNs: number): readonly TimeWindow[] {
  const ordered = faults.toSorted((one, other) => one.startNs - other.startNs);
  const windows: TimeWindow[] = [];
  let last: TimeWindow | null = null; // the fault so far that ends last
  for (const fault of ordered) {
    if (last !== null && fault.startNs > last.endNs) windows.push(afterHeal(last, fault.startNs));
    if (last === null || fault.endNs > last.endNs) last = fault;
  }
  if (last !== null && endNs > last.endNs) windows.push(afterHeal(last, endNs));
  return windows;
}

function afterHeal(fault: TimeWindow, endNs: number): TimeWindow {
  return { name: `after ${fault.name}`, kind: fault.kind, startNs: fault.endNs, endNs };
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
