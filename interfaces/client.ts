import type { ErrorKind } from '#checker';
import { type Op } from '#checker';

/** What the harness has to know about one kind of operation. Its name says nothing. */
export type OperationRules = Readonly<{
  /** A `read` has no effect, so every error is a definite failure. A `transaction` reads, writes or both, as its micro-operations say. */
  access: 'read' | 'write' | 'transaction';
  /** The value of its `ok` line in the history. */
  records: 'request' | 'response';
  /** Whether a client program may answer without a value, although the response is recorded (default: false). */
  isValueOptional?: boolean;
  /**
   * The reason for a refusal. `node`: the node does not serve clients, so a client may try another one. `value`: the object has another
   * value than the expected one. Absent: unknown.
   */
  refusedBy?: 'node' | 'value';
  /** Whether `--value-size` applies to its numbers (default: false). */
  takesValueSize?: boolean;
  /** What a report calls it if it is no longer served, such as `GET /health` (default: its name). */
  request?: string;
  /** Whether its answer is an HTTP status (default: false). */
  answersStatus?: boolean;
}>;

/** One attempt of an operation, as an endpoint gets it. `client` and `sequence` identify the operation. */
export type Attempt = Readonly<{
  client: string;
  sequence: number;
  /** All operations of this client with a lower sequence number have ended. */
  acknowledged: number;
  f: string;
  /** Absent for transactions, whose value names the keys. */
  key?: string;
  /** `write`: the new value; `cas`: `[from, to]`; `read`: null; `txn`: micro-operations. */
  value: unknown;
  /** The workload whose client performs it (default: the first one of the run). */
  workload?: string;
  /** Whether it has no effect, whatever its outcome (default: false). */
  isReadOnly?: boolean;
}>;

/**
 * What happened to an attempt at the node, noted apart from its outcome so that the two can be compared.
 *
 * - `node`: the first node that answered, or whose address the client was given; null: none.
 * - `isPassedOn`: the client went there because its own node had said that it does not lead, or to send the operation again.
 * - `answers`: one for each request that could have an effect. For HTTP its status, with ` false` if the body said so; for other clients
 *   `ok` or `fail`. `none`: there was no answer, or an error.
 */
export type Receipt = Readonly<{ node: string | null; isPassedOn: boolean; answers: readonly string[] }>;

/**
 * How an attempt ended. `indefinite` with `sent: false`: no byte of the attempt was sent. Only this and a logged rejection
 * turn an operation into `fail`. The clients of defined systems add a receipt. `answeredBy`: the node that gave the last answer, if the
 * client knows that it was another one than its own. `revision`: the one that the answer named. `errorKind`, `replyCode`, `refusedBy`, `deniedWith`: as in the history.
 */
export type Completion = Readonly<{
  receipt?: Receipt;
  answeredBy?: string;
  revision?: number | string;
  refusedBy?: 'node' | 'value';
  deniedWith?: number;
  errorKind?: ErrorKind;
  replyCode?: string;
}> &
  (
    | Readonly<{ kind: 'ok'; value: unknown }>
    | Readonly<{ kind: 'rejected'; error: string }>
    | Readonly<{ kind: 'indefinite'; error: string; sent: boolean }>
  );

/** A client's connection to its home node. The next attempt reconnects if necessary; nothing is sent twice. */
export interface Endpoint extends AsyncDisposable {
  readonly node: string;
  /** Never rejects: every outcome is a `Completion`. Several attempts may be outstanding. */
  attempt(attempt: Attempt, timeoutMs: number): Promise<Completion>;
}

/**
 * Operations that have the same line in the history and the same receipt. `first`: the index of the first one. `kind` is `cas` for all
 * operations that expect a value. Receipt null: there was none.
 */
export type ReceiptCount = Readonly<{
  node: string;
  kind: 'read' | 'write' | 'cas';
  type: Op['type'];
  receipt: Receipt | null;
  first: number;
  count: number;
}>;
