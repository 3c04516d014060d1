import type { Budget, Limit } from './budget.ts';

/** No value: the column's entry is empty, or a write left an unknown value. */
export const noValue = -1;

/**
 * The operations of one part of a history, for one family of models (registers, sets, queues …), in columns and in
 * invocation order. Operations that certainly had no effect and observed nothing are omitted. Values are numbered from
 * 0 within the part, and equal values share a number. The family defines the codes in `kind`.
 */
export type Calls = Readonly<{
  size: number;
  kind: Uint8Array;
  /** The operation's value, from 0 to `valueCount` - 1, or `noValue`. */
  a: Int32Array;
  /** The second value, where the kind has one (the new value of a cas). */
  b: Int32Array;
  /** Positions of the invocation and of the completion in the whole history; `neverReturned`: outcome unknown. */
  call: Int32Array;
  ret: Int32Array;
  /** The table row of each call. */
  row: Int32Array;
  valueCount: number;
  /** The initial value, if the object holds a single value; otherwise `noValue`. */
  initial: number;
}>;

/**
 * The result of a decider. Calls are identified by their number in `Calls`.
 * - `linearizable`: includes one legal order, if the decider has one.
 * - `not-linearizable`: includes the reason and, if the decider has them, the misfit (the history up to its return is
 *   already illegal) followed by the calls that conflict with it.
 * - `exhausted`: a limit was reached; at most `linearizedMax` of the required calls had been linearized. If later results
 *   show the order of writes, `stuckAt` is the call whose return no order got past.
 * - `declined`: the history does not meet the decider's precondition; `why` is a human-readable phrase.
 */
export type Decision =
  | Readonly<{ kind: 'linearizable'; order?: readonly number[] }>
  | Readonly<{ kind: 'not-linearizable'; conflict?: readonly number[]; why?: string }>
  | Readonly<{ kind: 'exhausted'; limit: Limit; linearizedMax: number; stuckAt?: number }>
  | Readonly<{ kind: 'declined'; why: string }>;

/** An algorithm that decides whether the calls of one part have a legal order. It is exact unless it declines. */
export interface Decider {
  /** The display name, such as `zones`. */
  readonly name: string;
  /** The complexity in the number of calls n, such as `O(n log n)`. */
  readonly complexity: string;
  /** The paper and section, or the document that contains the correctness argument. */
  readonly source: string;
  decide(calls: Calls, budget: Budget): Decision;
}
