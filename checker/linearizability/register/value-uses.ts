import { neverReturned } from '../../history/operation-table.ts';
import { type Calls, noValue } from '../decider.ts';
import { registerKind } from './register-calls.ts';

/** Special entries in `maker`: the value has no producer, or it is the initial value. */
export const nobody = -1;
export const theBeginning = -2;

/** The calls that use each value of a register on which every value is produced at most once. Indexed by value. */
export type ValueUses = Readonly<{
  /** The write or cas that produces the value, or `theBeginning`, or `nobody`. */
  maker: Int32Array;
  /** The first cas that replaces the value; -1: none. */
  taker: Int32Array;
  /** A second cas that replaces the same value as another; -1 if no value has one. */
  secondTaker: number;
  /** The earliest return and the latest invocation among the value's reads; `neverReturned` and -1 if there are none. */
  firstReturn: Int32Array;
  lastCall: Int32Array;
}>;

/** Bytes that `valueUses` needs for `valueCount` values. */
export function valueUsesBytes(valueCount: number): number {
  return 16 * valueCount;
}

/** Finds the uses of each value. Returns a reason to decline if a value is produced twice or a cas failed. O(n). */
export function valueUses(calls: Calls): ValueUses | string {
  const { size, kind, a, b, call, ret, valueCount, initial } = calls;
  const maker = new Int32Array(valueCount).fill(nobody);
  const taker = new Int32Array(valueCount).fill(-1);
  const firstReturn = new Int32Array(valueCount).fill(neverReturned);
  const lastCall = new Int32Array(valueCount).fill(-1);
  let secondTaker = -1;
  if (initial !== noValue) maker[initial] = theBeginning;

  for (let i = 0; i < size; i++) {
    const value = a[i] ?? noValue;
    let made = noValue;
    if (kind[i] === registerKind.read) {
      const returned = ret[i] ?? neverReturned;
      const called = call[i] ?? -1;
      if (returned < (firstReturn[value] ?? -1)) firstReturn[value] = returned;
      if (called > (lastCall[value] ?? -1)) lastCall[value] = called;
    } else if (kind[i] === registerKind.write) {
      made = value;
    } else if (kind[i] === registerKind.cas) {
      if (taker[value] === -1) taker[value] = i;
      else secondTaker = i;
      made = b[i] ?? noValue;
    } else return 'a failed cas only rules out a value';
    if (made === noValue) continue;
    if (maker[made] !== nobody) return 'a value is written more than once';
    maker[made] = i;
  }
  return { maker, taker, secondTaker, firstReturn, lastCall };
}
