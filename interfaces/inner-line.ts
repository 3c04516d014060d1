/** A client's connection to a proxy in the same process, which needs no socket. Faults treat it like any other connection of the clients. */
export type InnerLine = Readonly<{
  /** The caller must not change `bytes` afterwards. */
  write(bytes: Buffer): void;
  /** The bytes that were written, and that the proxy has not taken yet. */
  unreadBytes(): number;
  close(): void;
}>;

/** `bytes` null: the server has closed the connection. Neither is called after `close`. */
export type LineListener = Readonly<{ onBytes(bytes: Buffer | null): void; onError(error: Error): void }>;

/** `refused`: the proxy has turned the connection away; null: no proxy in this process listens there for clients. */
export type DialInside = (
  to: Readonly<{ host: string; port: number }>,
  listener: LineListener,
) => InnerLine | 'refused' | null;
