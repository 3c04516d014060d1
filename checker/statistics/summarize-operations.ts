import type { Operation } from '../history/operation.ts';

/** The number of operations by outcome. */
export type Counts = Readonly<{ ok: number; fail: number; info: number }>;

/** Latencies of the operations that ended in `ok`, in milliseconds; null if there are none. */
export type Latencies = Readonly<{ p50Ms: number; p99Ms: number; maxMs: number }> | null;

export type OperationSummary = Readonly<{
  total: Counts;
  latency: Latencies;
  byFunction: Readonly<Record<string, Readonly<{ counts: Counts; latency: Latencies }>>>;
}>;

/** Counts and latencies of a history, in total and for each `f`. */
export function summarizeOperations(operations: readonly Operation[]): OperationSummary {
  const byFunction = [...Map.groupBy(operations, ({ f }) => f)].map(
    ([f, own]) => [f, { counts: countsOf(own), latency: latenciesOf(own) }] as const,
  );
  return { total: countsOf(operations), latency: latenciesOf(operations), byFunction: Object.fromEntries(byFunction) };
}

/** Counts `operations` by outcome. */
export function countsOf(operations: readonly Operation[]): Counts {
  const counts = { ok: 0, fail: 0, info: 0 };
  for (const { type } of operations) counts[type]++;
  return counts;
}

function latenciesOf(operations: readonly Operation[]): Latencies {
  const durationsNs = operations.flatMap(({ type, invokeNs, completeNs }) =>
    type === 'ok' && completeNs !== null ? [completeNs - invokeNs] : [],
  );
  if (durationsNs.length === 0) return null;
  const sorted = Float64Array.from(durationsNs).sort();
  return { p50Ms: quantile(sorted, 0.5) / 1e6, p99Ms: quantile(sorted, 0.99) / 1e6, maxMs: quantile(sorted, 1) / 1e6 };
}

/** The nearest-rank percentile: the smallest value that is at least as large as `share` of all values. */
function quantile(sorted: Float64Array, share: number): number {
  return sorted[Math.max(0, Math.ceil(share * sorted.length) - 1)] ?? Number.NaN;
}
