import { type Op, type Operation, pairOps } from '#checker';
import { isObject, itemsOf } from '#foundation';
import { numbersOf } from '../own-check.ts';

/** The keys from the first to before the second. */
export type Range = readonly [from: number, to: number];

/** A key, the `id` of the request that wrote it, and the revision of that write. */
export type Entry = readonly [key: number, id: number, revision: number];

/**
 * One atomic step: it reads, writes `id` to the keys in `put`, and deletes. `back` names an old revision: so many before the newest one that
 * the client knows. The step reads at that revision. If it `isGuarded`, it reads the present instead, and writes only if no key that it has
 * read is newer. `compact` has only `back`.
 */
export type RangeRequest = Readonly<{
  id?: number;
  read?: Range;
  put?: readonly number[];
  delete?: Range;
  back?: number;
  isGuarded?: boolean;
}>;

/** `revision`: of the store after the step. `at`: the old revision that it has read or compacted. `since`: that of its guard. */
export type RangeAnswer = Readonly<{
  revision: number;
  at?: number;
  since?: number;
  isRefused?: boolean;
  found?: readonly Entry[];
  deleted?: readonly Entry[];
}>;

/** An operation with its request and its answer. Absent ranges are empty, and absent numbers null. */
export type RangeCall = Readonly<{
  op: Operation;
  id: number | null;
  read: Range;
  put: readonly number[];
  delete: Range;
  /** Null: there was no answer. */
  revision: number | null;
  at: number | null;
  since: number | null;
  /** Whether it has certainly written nothing. */
  isRefused: boolean;
  found: readonly Entry[];
  deleted: readonly Entry[];
}>;

export function rangeCalls(ops: readonly Op[]): readonly RangeCall[] {
  return pairOps(ops).map((op) => {
    const asked = isObject(op.input) ? op.input : {};
    const said = isObject(op.output) ? op.output : {};
    return {
      op,
      id: numberOrNull(asked['id']),
      read: rangeOf(asked['read']),
      put: numbersOf(asked['put']),
      delete: rangeOf(asked['delete']),
      revision: numberOrNull(said['revision']),
      at: numberOrNull(said['at']),
      since: numberOrNull(said['since']),
      isRefused: op.type === 'fail' || said['isRefused'] === true,
      found: entriesOf(said['found']),
      deleted: entriesOf(said['deleted']),
    };
  });
}

export function isIn(key: number, [from, to]: Range): boolean {
  return from <= key && key < to;
}

function numberOrNull(value: unknown): number | null {
  return typeof value === 'number' ? value : null;
}

function rangeOf(value: unknown): Range {
  const [from = 0, to = 0] = numbersOf(value);
  return [from, to];
}

function entriesOf(value: unknown): readonly Entry[] {
  return itemsOf(value).map((entry) => {
    const [key = -1, id = -1, revision = -1] = numbersOf(entry);
    return [key, id, revision];
  });
}
