import { type Op, type Operation, pairOps } from '#checker';
import { isObject, itemsOf } from '#foundation';
import type { ShownWrite } from '../kept-state.ts';
import { numbersOf } from '../own-check.ts';

/** The keys from the first to before the second. */
export type KeyRange = readonly [from: number, to: number];

/** A key, the `id` of the request that wrote it, and the revision of that write. */
export type RangeEntry = readonly [key: number, id: number, revision: number];

/** The value of an operation of the workload `ranges`, which is one atomic step. docs/reference/workloads.md#ranges describes the operations. */
export type RangeRequest = Readonly<{
  /** The value that the step writes to each key in `put`. */
  id?: number;
  /** The keys that it reads, before it changes any. */
  read?: KeyRange;
  put?: readonly number[];
  delete?: KeyRange;
  /** Names an old revision: this many before the newest one that the client knows, and at least 1. The step reads or compacts there. */
  back?: number;
  /** The step reads the present instead. It changes keys only if none that it has found is newer than the old revision. */
  isGuarded?: boolean;
}>;

/** The answer to a `RangeRequest`. With `back` in the request it has either `at` or `since`, and otherwise neither. */
export type RangeAnswer = Readonly<{
  /** The revision of the store after the step. */
  revision: number;
  /** The old revision at which it has read or compacted. */
  at?: number;
  /** The old revision of its guard. */
  since?: number;
  /** Whether the guard has kept it from changing anything. */
  isRefused?: boolean;
  /** The keys in `read`. */
  found?: readonly RangeEntry[];
  /** The keys that it has deleted, as they were before. */
  deleted?: readonly RangeEntry[];
}>;

/** An operation with its request and its answer. Absent ranges are empty, and absent numbers null. */
export type RangeCall = Readonly<{
  op: Operation;
  id: number | null;
  read: KeyRange;
  put: readonly number[];
  delete: KeyRange;
  /** Null: there was no answer. */
  revision: number | null;
  at: number | null;
  since: number | null;
  /** Whether it has certainly written nothing. */
  isRefused: boolean;
  found: readonly RangeEntry[];
  deleted: readonly RangeEntry[];
}>;

export function rangeCalls(ops: readonly Op[]): readonly RangeCall[] {
  return callsOf(pairOps(ops));
}

/** The keys that reads have found in the present state of the store. */
export function shownEntries(operations: readonly Operation[]): readonly ShownWrite[] {
  const calls = callsOf(operations);
  const writes = new Map(calls.map(({ id, op }) => [id, op]));
  return calls.flatMap(({ op: read, at, found }) =>
    (at === null ? found : []).flatMap(([key, id]) => {
      const write = writes.get(id);
      return write === undefined ? [] : { key: String(key), write, read };
    }),
  );
}

function callsOf(operations: readonly Operation[]): readonly RangeCall[] {
  return operations.map((op) => {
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

export function isIn(key: number, [from, to]: KeyRange): boolean {
  return from <= key && key < to;
}

function numberOrNull(value: unknown): number | null {
  return typeof value === 'number' ? value : null;
}

function rangeOf(value: unknown): KeyRange {
  const [from = 0, to = 0] = numbersOf(value);
  return [from, to];
}

function entriesOf(value: unknown): readonly RangeEntry[] {
  return itemsOf(value).map((entry) => {
    const [key = -1, id = -1, revision = -1] = numbersOf(entry);
    return [key, id, revision];
  });
}
