import type { Judgement } from '#harness/judge';

/** A row for each kind of operation, and one for all: the counts of ok, fail and info, and the median, 99 % and highest latency. */
export function operationRows<Time>(
  { summary }: Judgement,
  time: (ms: number | undefined) => Time,
): readonly (readonly (string | number | Time)[])[] {
  const all = { ...summary.byFunction, all: { counts: summary.total, latency: summary.latency } };
  return Object.entries(all).map(([f, { counts, latency }]) => {
    const times = [latency?.p50Ms, latency?.p99Ms, latency?.maxMs].map(time);
    return [f, counts.ok, counts.fail, counts.info, ...times];
  });
}
