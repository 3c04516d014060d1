import { isObject, itemsOf } from '#foundation';
import { numbersOf } from '../own-check.ts';

/** The value of every operation of the workload `leases` but `read`. docs/reference/workloads.md#leases describes the operations. */
export type LeaseRequest = Readonly<{
  /** The number of the lease. No other lease of the run has it. */
  lease: number;
  /** The time of the lease, in seconds. */
  ttl: number;
  /** The `handle` that `grant` has returned for this lease, if it has returned one. */
  handle?: string | number;
  /** Only of `attach`. It writes `[id, ttl]` to the key `item`, which then belongs only to this lease. */
  item?: number;
  id?: number;
}>;

/** The answer to `grant`, if the server chooses the id of a lease. Otherwise `grant` need not return anything. */
export type LeaseGrant = Readonly<{ handle: string | number }>;

/** The answer to `attach` and `renew`. Report a renewal only if no change of leader can undo it, and throw otherwise. */
export type LeaseAnswer = Readonly<{
  /** Whether the server has answered that the lease does not exist. */
  isGone: boolean;
  /** The number of the lease (default: that of the request). */
  lease?: number;
}>;

/** The answer to `read`. */
export type HeldKeys = Readonly<{
  /** The values of all keys, at one instant. */
  held: readonly (readonly [id: number, ttl: number])[];
  /** A number that changes with the leader, if a new leader gives each lease its full time again. */
  term?: number;
}>;

/** The fields of a request or an answer. Absent numbers are 0. */
export function leaseIn(value: unknown): Required<Omit<LeaseRequest, 'handle'> & LeaseAnswer & Pick<HeldKeys, 'term'>> {
  const fields = isObject(value) ? value : {};
  const [lease = 0, ttl = 0, item = 0, id = 0, term = 0] = ['lease', 'ttl', 'item', 'id', 'term'].map((name) =>
    Number(fields[name] ?? 0),
  );
  return { lease, ttl, item, id, term, isGone: fields['isGone'] === true };
}

export function heldIn(value: unknown): HeldKeys['held'] {
  return itemsOf(isObject(value) ? value['held'] : []).map((entry) => {
    const [id = 0, ttl = 0] = numbersOf(entry);
    return [id, ttl];
  });
}
