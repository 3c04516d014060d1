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
}>;

/**
 * How an attempt ended. `indefinite` with `sent: false`: no byte of the attempt was sent. Only this and a logged rejection
 * turn an operation into `fail`.
 */
export type Completion =
  | Readonly<{ kind: 'ok'; value: unknown }>
  | Readonly<{ kind: 'rejected'; error: string }>
  | Readonly<{ kind: 'indefinite'; error: string; sent: boolean }>;

/** A client's connection to its home node. The next attempt reconnects if necessary; nothing is sent twice. */
export interface Endpoint extends AsyncDisposable {
  readonly node: string;
  /** Never rejects: every outcome is a `Completion`. Several attempts may be outstanding. */
  attempt(attempt: Attempt, timeoutMs: number): Promise<Completion>;
}
