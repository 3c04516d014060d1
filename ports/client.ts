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
  /** Whether a custom workload named the operation, so that `f` says nothing about it (default: false). */
  isCustom?: boolean;
}>;

/**
 * What happened to an attempt at the node, noted apart from its outcome so that the two can be compared.
 *
 * - `node`: the first node that answered, or whose address the client was given; null: none.
 * - `isPassedOn`: the client went there because its own node had said that it does not lead.
 * - `answers`: one for each request that could have an effect. For HTTP its status, with ` false` if the body said so; for other clients
 *   `ok` or `fail`. `none`: there was no answer, or an error.
 */
export type Receipt = Readonly<{ node: string | null; isPassedOn: boolean; answers: readonly string[] }>;

/**
 * How an attempt ended. `indefinite` with `sent: false`: no byte of the attempt was sent. Only this and a logged rejection
 * turn an operation into `fail`. The clients of defined systems add a receipt.
 */
export type Completion = Readonly<{ receipt?: Receipt }> &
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
