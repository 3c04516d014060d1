import { neverReturned } from '../../history/operation-table.ts';
import type { Calls } from '../decider.ts';
import type { Word } from '../family.ts';
import type { Action } from '../general/model-calls.ts';

/** The `kind` codes for calls on a queue, a stack or a priority queue; `a` is the value. */
export const containerKind: Readonly<{ put: 0; take: 1; takeNothing: 2; takeUnknown: 3 }> = {
  put: 0,
  take: 1,
  /** The call found the container empty. */
  takeNothing: 2,
  /** It is unknown which value the call took, if any. */
  takeUnknown: 3,
};

/** Encodes an action of a container model: see `containerKind`. */
export function containerWord({ input, output }: Action): Word {
  if (isPut(input)) return { kind: containerKind.put, about: input.value };
  if (output === undefined) return { kind: containerKind.takeUnknown, about: null };
  return output === null
    ? { kind: containerKind.takeNothing, about: null }
    : { kind: containerKind.take, about: output };
}

function isPut(input: unknown): input is Readonly<{ f: 'put'; value: unknown }> {
  return typeof input === 'object' && input !== null && 'f' in input && input.f === 'put' && 'value' in input;
}

/**
 * The values of a history in which each value is put once, numbered from 0: the calls that put and took each value, and
 * when they began and returned. A value that a crashed call may have put and that was never taken is omitted, because
 * the put need not have happened.
 */
export type ContainerValues = Readonly<{
  count: number;
  putCall: Int32Array;
  putRet: Int32Array;
  /** `neverReturned` if the value was never taken. */
  takeCall: Int32Array;
  takeRet: Int32Array;
  putBy: Int32Array;
  /** -1 if the value was never taken. */
  takenBy: Int32Array;
  /** The number of the value in `Calls`. */
  value: Int32Array;
  /** Calls that found nothing, and takes whose result is unknown. */
  empties: readonly number[];
  unknowns: readonly number[];
}>;

/** A conflict that is illegal in every kind of container: the calls, and the reason as a phrase. */
export type Impossible = Readonly<{ kind: 'impossible'; conflict: readonly number[]; why: string }>;

/** The values of `calls`, or a reason to decline if one is put twice, or a conflict that no container allows. O(n). */
export function containerValues(calls: Calls): ContainerValues | Impossible | string {
  const { size, kind, a, call, ret, valueCount } = calls;
  const putBy = new Int32Array(valueCount).fill(-1);
  const takenBy = new Int32Array(valueCount).fill(-1);
  const empties: number[] = [];
  const unknowns: number[] = [];
  for (let each = 0; each < size; each++) {
    const value = a[each] ?? 0;
    if (kind[each] === containerKind.takeNothing) empties.push(each);
    else if (kind[each] === containerKind.takeUnknown) unknowns.push(each);
    else if (kind[each] === containerKind.put) {
      if (putBy[value] !== -1) return 'a value is put twice';
      putBy[value] = each;
    }
  }
  for (let each = 0; each < size; each++) {
    if (kind[each] !== containerKind.take) continue;
    const value = a[each] ?? 0;
    const put = putBy[value] ?? -1;
    if (put === -1) return impossible([each], 'it takes a value that was never put');
    if (takenBy[value] !== -1) return impossible([each, takenBy[value] ?? 0], 'one value is taken twice');
    if ((ret[each] ?? 0) < (call[put] ?? 0)) return impossible([each, put], 'it takes a value before it is put');
    takenBy[value] = each;
  }
  const present = new Int32Array(valueCount)
    .map((_, value) => value)
    .filter((value) => {
      const put = putBy[value] ?? -1;
      return put !== -1 && (ret[put] !== neverReturned || takenBy[value] !== -1);
    });
  const at = (column: Int32Array, each: number): number => (each === -1 ? neverReturned : (column[each] ?? 0));
  return {
    count: present.length,
    value: present,
    putBy: present.map((value) => putBy[value] ?? 0),
    takenBy: present.map((value) => takenBy[value] ?? -1),
    putCall: present.map((value) => at(call, putBy[value] ?? -1)),
    putRet: present.map((value) => at(ret, putBy[value] ?? -1)),
    takeCall: present.map((value) => at(call, takenBy[value] ?? -1)),
    takeRet: present.map((value) => at(ret, takenBy[value] ?? -1)),
    empties,
    unknowns,
  };
}

function impossible(conflict: readonly number[], why: string): Impossible {
  return { kind: 'impossible', conflict, why };
}
