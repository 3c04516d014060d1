/** How the clients of a run are numbered. `concurrency`: the operations that all of them may have open at the same time. */
export type ClientNumbers = Readonly<{
  concurrency: number;
  /** The operations that each client may have open (default: 1). */
  pipeline?: number;
}>;

/**
 * The number of the client that performs the operations of `process`. Each process of a history has one open operation, so a client with
 * several open operations uses several processes. The client stays the same after an unknown outcome, which ends a process. Without
 * pipelining, each process is a client.
 */
export function clientOfProcess(process: number, { concurrency, pipeline = 1 }: ClientNumbers): number {
  return pipeline === 1 ? process : (process % concurrency) % (concurrency / pipeline);
}
