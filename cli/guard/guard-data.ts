/** `timeLimitMs`: from the command line. `hasRealLimit`: it limits the whole command in real time, and not one workload or one file. */
export type GuardLimit = Readonly<{
  timeLimitMs: number | null;
  hasRealLimit: boolean;
  /** The line that tells a parent process of the kill (default: none). */
  mark?: string;
}>;

/**
 * The main thread counts in shared memory: in `beats` the ticks at which it ran, and in `signals` the interrupts that it has handled. The
 * second number of `beats` is 1 while the time does not count for the limit.
 */
export type GuardData = GuardLimit & Readonly<{ beats: Int32Array; signals: Int32Array }>;

export const tickMs = 500;
