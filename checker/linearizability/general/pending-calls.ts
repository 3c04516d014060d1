import { neverReturned } from '../../history/operation-table.ts';
import type { Calls } from '../decider.ts';

/**
 * Which calls are open at each return. Calls that returned (required) and calls with unknown outcome (optional) are
 * numbered separately, both in invocation order. Each required call has an exclusive slot while it is open, so one bit
 * per client is enough to record which open calls are linearized.
 */
export type PendingCalls = Readonly<{
  /** The call numbers of the required and the optional calls. */
  required: Int32Array;
  optional: Int32Array;
  /** Required calls in the order of their returns. */
  returns: Int32Array;
  /** Per return, how many required and how many optional calls were invoked before it. */
  requiredBefore: Int32Array;
  optionalBefore: Int32Array;
  /** Per required call: its slot, its index in `returns`, and the slot's previous call (-1: none). */
  slot: Int32Array;
  returnOf: Int32Array;
  previous: Int32Array;
  /** The maximum number of required calls that are open at the same time. */
  width: number;
}>;

/** Assigns the slots in one sweep. O(n log n), because the returns are sorted. */
export function pendingCalls({ size, call, ret }: Calls): PendingCalls {
  const all = Array.from({ length: size }, (_, each) => each);
  const required = Int32Array.from(all.filter((each) => ret[each] !== neverReturned));
  const optional = Int32Array.from(all.filter((each) => ret[each] === neverReturned));
  const count = required.length;
  const callAt = (each: number | undefined): number => call[each ?? 0] ?? 0;
  const retAt = (each: number | undefined): number => ret[each ?? 0] ?? 0;
  const returns = Int32Array.from(required, (_, each) => each).sort(
    (one, other) => retAt(required[one]) - retAt(required[other]),
  );
  const columns = {
    requiredBefore: new Int32Array(count),
    optionalBefore: new Int32Array(count),
    slot: new Int32Array(count),
    returnOf: new Int32Array(count),
    previous: new Int32Array(count),
  };
  const free: number[] = [];
  const occupant: number[] = [];
  let called = 0;
  let optionals = 0;
  for (const [place, returning] of returns.entries()) {
    const moment = retAt(required[returning]);
    while (called < count && callAt(required[called]) < moment) {
      const slot = free.pop() ?? occupant.length;
      columns.slot[called] = slot;
      columns.previous[called] = occupant[slot] ?? -1;
      occupant[slot] = called++;
    }
    while (optionals < optional.length && callAt(optional[optionals]) < moment) optionals++;
    columns.requiredBefore[place] = called;
    columns.optionalBefore[place] = optionals;
    columns.returnOf[returning] = place;
    free.push(columns.slot[returning] ?? 0);
  }
  return { required, optional, returns, ...columns, width: occupant.length };
}
