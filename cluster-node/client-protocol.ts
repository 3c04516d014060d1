/**
 * The messages between a client and its home node: frames (see framing.ts) with one JSON message each. The client starts with
 * `hello`. The node answers `welcome`, or `refused` and closes the connection. After that the client may send any number of
 * concurrent requests. The node answers each request when it knows the outcome.
 */
export const clientProtocolVersion = 2;

export type ClientHello = Readonly<{ kind: 'hello'; version: number }>;

/**
 * `client` and `sequence` (from 1) identify a command forever; a retry has the same ones. `acknowledged`: every lower
 * sequence of this client has been answered and will not be requested again. A retry repeats the whole request,
 * `acknowledged` included.
 */
export type ClientRequest = Readonly<{
  kind: 'request';
  id: number;
  client: string;
  sequence: number;
  acknowledged: number;
  operation: KeyValueOperation;
}>;

/** Values are JSON scalars. A key that was never written reads as null. */
export type KeyValueOperation =
  | Readonly<{ f: 'read'; key: string }>
  | Readonly<{ f: 'write'; key: string; value: Scalar }>
  | Readonly<{ f: 'cas'; key: string; from: Scalar; to: Scalar }>
  | Readonly<{ f: 'txn'; micros: readonly MicroOperation[] }>;

export type Scalar = string | number | boolean | null;

/**
 * An operation of a transaction on one key, which holds a list or a scalar. A transaction is atomic and keeps the order of its
 * operations. Its keys and the registers of `read`, `write` and `cas` are separate: the same key names one of each.
 *
 * `append`: adds an element to a list. `r`: reads the list or the scalar. `w`: replaces it; null removes it. `add`: adds to a number and
 * returns the sum. `take`: removes the first element of a list and returns it. `=`, `<=`, `>=`: the transaction is rejected unless the
 * value of the key compares like this. Without a value, a key counts as null, and as 0 for `add`, `<=` and `>=`.
 */
export type MicroOperation =
  | readonly [f: 'append', key: string, element: ListElement]
  | readonly [f: 'r' | 'take', key: string, unread: null]
  | readonly [f: 'w' | '=', key: string, value: Scalar]
  | readonly [f: 'add' | '<=' | '>=', key: string, value: number];

export type ListElement = Exclude<Scalar, null>;

/** The value of a key. */
export type Held = Scalar | readonly ListElement[];

/** A micro-operation with its result. A read of a key without a value returns null. */
export type MicroResult = readonly [f: MicroOperation[0], key: string, result: Held];

/** The result of an operation: a scalar, or the micro-operations of a transaction with their results. */
export type Answer = Scalar | readonly MicroResult[];

/**
 * `ok`: applied; `value` is the result. `rejected`: certainly without effect (a cas that found the value `value`
 * instead of `from`, or a transaction beyond a limit). It is the only answer that makes an operation `fail`.
 * `unavailable`: the outcome is unknown; the operation may have been applied, or may still be.
 */
export type ClientOutcome =
  | Readonly<{ kind: 'ok'; value: Answer }>
  | Readonly<{ kind: 'rejected'; reason: string; value: Scalar }>
  | Readonly<{ kind: 'unavailable'; reason: string }>;

export type NodeToClient =
  | Readonly<{ kind: 'welcome'; version: number; node: string; incarnation: number }>
  | Readonly<{ kind: 'refused'; reason: string }>
  | Readonly<{ kind: 'response'; id: number; outcome: ClientOutcome }>;
