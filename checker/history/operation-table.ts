import type { Doubt } from './doubt.ts';

/** The return position of an operation that never returned or whose outcome is unknown. */
export const neverReturned: number = 2 ** 31 - 1;

/** The outcomes of an operation, as indexed by the `type` column. */
export const endings = ['ok', 'fail', 'info'] as const;

/**
 * Operations in columnar form: row i is the i-th operation in invocation order. A million operations need tens of
 * megabytes, compared with hundreds as objects. Each distinct function, key and value is stored once in a list, and
 * columns hold indices into those lists (-1: none).
 */
export type OperationTable = Readonly<{
  size: number;
  process: Int32Array;
  /** Index into `functions`. */
  f: Uint8Array;
  /** Index into `keys`; -1: the operation has no key. */
  key: Int32Array;
  /** The request: an index into `values`. */
  input: Int32Array;
  /** The response: an index into `values`; -1: none. */
  output: Int32Array;
  /** Index into `endings`. */
  type: Uint8Array;
  /** Position of the invocation among all events. Positions are real-time order: no two events share one. */
  call: Int32Array;
  /** Position of the completion; `neverReturned` for `info`, or if the history ends first. */
  ret: Int32Array;
  /** Timestamps for display, in nanoseconds from an arbitrary origin. Null if the source has none. */
  times: Readonly<{ callNs: Float64Array; retNs: Float64Array }> | null;
  /** The node that answered, or else the client's home node, for display: an index into `nodes`, or -1 if unknown. Null if the source has no nodes. */
  homes: Readonly<{ node: Int32Array; nodes: readonly string[] }> | null;
  functions: readonly string[];
  keys: readonly (string | number)[];
  /** Parsed JSON values. Equal values share one index. */
  values: readonly unknown[];
  /** The place of each transaction in the order of commits that the history states; -1: it has none. */
  commit?: Int32Array;
  /** What the source leaves open. `checkHistory` refuses the table if that could change the verdict. */
  doubts?: readonly Doubt[];
  /** Violations that the reader found in results for which the table has no column, as sentences. `checkHistory` reports them. */
  contradictions?: readonly string[];
  /** The first result of a write that the table does not have, in words. `checkHistory` refuses a valid history with one. */
  unreadResult?: string;
}>;
