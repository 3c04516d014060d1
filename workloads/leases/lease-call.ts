import { isObject, itemsOf } from '#foundation';
import { numbersOf } from '../own-check.ts';

/** Of all operations but `read`. `ttl`: in seconds. `attach` writes `[id, ttl]` to the key `item`, which then belongs only to this lease. */
export type LeaseRequest = Readonly<{ lease: number; ttl: number; item?: number; id?: number }>;

/** Of `attach` and `renew`. A renewal counts only if the leader of a majority has made it, so a client has to confirm that. */
export type LeaseAnswer = Readonly<{ lease: number; isGone: boolean }>;

/** Of `read`: the values of all keys. A new leader has a new `term`, and may give each lease its full time again. */
export type HeldKeys = Readonly<{ term: number; held: readonly (readonly [id: number, ttl: number])[] }>;

/** The fields of a request or an answer. Absent numbers are 0. */
export function leaseIn(value: unknown): Required<LeaseRequest> & LeaseAnswer & Pick<HeldKeys, 'term'> {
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
