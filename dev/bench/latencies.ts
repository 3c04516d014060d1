/** Committed writes per second, and their latency in milliseconds. */
export type Throughput = Readonly<{ perSecond: number; p50Ms: number; p99Ms: number; failed: number }>;

/** Summarizes the writes that ended within `seconds`. `latenciesMs` has one entry for each successful write. */
export function summarize(latenciesMs: readonly number[], seconds: number, failed: number): Throughput {
  const sorted = Float64Array.from(latenciesMs).sort();
  return {
    perSecond: latenciesMs.length / seconds,
    p50Ms: percentile(sorted, 0.5),
    p99Ms: percentile(sorted, 0.99),
    failed,
  };
}

/** The smallest entry that at least `fraction` of all entries do not exceed. NaN: there are none. */
export function percentile(sorted: Float64Array, fraction: number): number {
  return sorted[Math.max(0, Math.ceil(sorted.length * fraction) - 1)] ?? Number.NaN;
}
