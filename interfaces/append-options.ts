/** The lists and transactions of the workload `append`. */
export type AppendOptions = Readonly<{
  /** Number of lists in use at the same time. */
  keysInUse: number;
  /** Number of appends after which a list is replaced by a new one. Limits the size of a response. */
  appendsPerKey: number;
  /** Maximum number of micro-operations in a transaction. */
  microsMax: number;
  /**
   * The share of transactions that read every list in use. The others then only append, to all lists equally often. Absent: all
   * transactions read and append.
   */
  scanFraction?: number;
  /** `even`: all lists are used equally often, so that few transactions conflict (default: `skewed`). */
  keys?: 'even' | 'skewed';
}>;
