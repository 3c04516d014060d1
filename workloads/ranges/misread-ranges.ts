import type { Operation } from '#checker';
import { isObject } from '#foundation';
import { areWholeNumbers, wrongAnswerText } from '../own-check.ts';
import type { RangeCall, RangeEntry } from './range-call.ts';

/** The first answer that does not have the documented form, as a sentence. Null: there is none. */
export function malformedRangeAnswer(calls: readonly RangeCall[]): string | null {
  for (const { op } of calls) {
    const expected = op.type === 'ok' ? expectedOf(op) : null;
    if (expected !== null) return wrongAnswerText(op, expected, 'docs/reference/workloads.md#ranges');
  }
  return null;
}

function expectedOf({ f, input, output }: Operation): string | null {
  const asked = isObject(input) ? input : {};
  // A client program may write null for a field that does not apply.
  const said = Object.fromEntries(Object.entries(isObject(output) ? output : {}).filter(([, value]) => value !== null));
  const { revision, at, since, isRefused = false, found, deleted } = said;
  if (!Number.isSafeInteger(revision)) return 'an object with a whole number as "revision"';
  if (typeof isRefused !== 'boolean' || (isRefused && since === undefined))
    return '"isRefused":true only beside "since". Any other refusal is a failure of the operation';
  const entries = 'as a list of [KEY,VALUE,REVISION], with whole numbers';
  if (!areEntries(found ?? ('read' in asked ? null : []))) return `"found" ${entries}`;
  if (!areEntries(deleted ?? ('delete' in asked && !isRefused ? null : []))) return `"deleted" ${entries}`;
  const old = [at, since].filter((one) => one !== undefined);
  if (!('back' in asked)) return old.length === 0 ? null : 'neither "at" nor "since", because it had no "back"';
  const isNamed = old.length === 1 && Number.isSafeInteger(old[0]) && Number(old[0]) >= 1;
  if (isNamed && (f === 'txn' || since === undefined)) return null;
  const fields = f === 'txn' ? 'either "at" or "since"' : '"at"';
  return `its old revision as ${fields}: a whole number from 1. If the store keeps no old revisions, add "without: [old-revisions]"`;
}

function areEntries(value: unknown): boolean {
  return Array.isArray(value) && value.every((entry) => areWholeNumbers(entry, 3));
}

/**
 * Why the client may never have read what it wrote, as a sentence. A wrong prefix or order of fields makes every write look lost, so such
 * a history proves nothing against the system. Null: it has read a write.
 */
export function unprovenRangeClient(calls: readonly RangeCall[]): string | null {
  const writers = new Map(calls.map((call) => [call.id, call]));
  const hasWritten = (id: number, key: number): boolean => writers.get(id)?.put.includes(key) === true;
  // The first keys and values are small, so some would also fit in the wrong order.
  const isWritten = ([key, id, revision]: RangeEntry): boolean =>
    hasWritten(id, key) && !hasWritten(key, id) && (writers.get(id)?.revision ?? revision) === revision;
  if (calls.some(({ found }) => found.some(isWritten))) return null;
  return 'no read returned a key with the value and the revision of its write. Check that reads and writes use the same keys, and that an entry is [KEY,VALUE,REVISION] (see docs/reference/workloads.md#ranges).';
}
