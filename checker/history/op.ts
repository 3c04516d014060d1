/**
 * One line of `history.jsonl`. `index` counts lines from 0 and is the only order that checkers use; `timeNs` is for
 * display (nanoseconds since the run began). The types are Jepsen's: `invoke` an op began, `ok` it took effect, `fail`
 * it certainly had no effect, `info` it may take effect now, later or never. A process is one logical client, with one
 * op outstanding; after `info` its number is never reused.
 *
 * Workload `register`: `f` is `read` (value: null at invoke, the value read or null at `ok`), `write` (value: the value
 * written) or `cas` (value: `[from, to]`). `key` is the register.
 * Workload `append`: `f` is `txn`, without `key`; the value is a list of micro-operations, `["append", key, element]` and
 * `["r", key, null]`, which at `ok` holds the lists that were read (null: nothing was ever appended).
 * Nemesis lines have `process: 'nemesis'`, `type: 'info'` and `value: NemesisEvent`.
 */
export type Op = Readonly<{
  index: number;
  process: number | 'nemesis';
  type: OpType;
  f: string;
  key?: number | string;
  value: unknown;
  timeNs: number;
  /** Why an op ended in `fail` or `info`, for example `timeout`, `connection-lost`, `cas-mismatch`. */
  error?: string;
  /** What the error means, if the client of a definition gave it. */
  errorKind?: ErrorKind;
  /** The error code in the reply of a Maelstrom node, or `malformed`. */
  replyCode?: string;
  /** The home node of the op's client, for example `n2`. */
  node?: string;
  /** On a completion: the node that answered, if it was not the home node. */
  answeredBy?: string;
  /** On a completion: the revision that the answer named. It is a text if it came as one, and from 2^53 on. */
  revision?: number | string;
  /**
   * On a completion: the reason for its error. `node`: the system did not work. `value`: its data may be the reason, as when a seat is sold
   * out. Absent: `value` for `fail`, and `node` for `info`.
   */
  refusedBy?: 'node' | 'value';
  /** The HTTP status, from 300 to 499, with which a read of a definition was turned away or sent to a login. */
  deniedWith?: number;
  /** True on the ops of the final generator, which run after everything was healed. */
  final?: boolean;
}>;

/** An event of an in-memory history. Events are listed in time order. */
export type HistoryEvent = Omit<Op, 'index' | 'timeNs'> & Readonly<{ index?: number; timeNs?: number }>;

export type OpType = 'invoke' | 'ok' | 'fail' | 'info';

/** All values of `ErrorKind`. */
export const errorKinds = ['not-leader', 'maybe-follower', 'answer', 'timeout', 'closed', 'unsent', 'unknown'] as const;

/**
 * - `not-leader`: the node works, and leaves the request to another one.
 * - `maybe-follower`: only the words of the error suggest that, or a redirect that may lead to a page about an error.
 * - `answer`: any other error that the node has sent.
 * - `timeout`, `closed`, `unsent`: there was no response, because the time was up, the connection ended, or none was made.
 * - `unknown`: the client does not tell.
 */
export type ErrorKind = (typeof errorKinds)[number];
