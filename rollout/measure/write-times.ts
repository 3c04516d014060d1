import { medianInterval } from '#foundation';

/** How long the successful writes at each node with clients took, in ms. `leader` null: the system has none. */
export type WriteTimes = Readonly<{
  leader: string | null;
  clients: readonly Readonly<{ node: string; writesMs: readonly number[] }>[];
}>;

/**
 * The median of the medians at these nodes, which is the figure that `quorum check --latency` predicts. A node that is listed several
 * times has more weight. `low` and `high` are the medians of the quartiles, so that single slow writes do not widen them. Pure.
 */
export function typicalTime(
  { clients }: WriteTimes,
  nodes: readonly string[],
): Readonly<Record<'median' | 'low' | 'high', number>> {
  const ofNodes = nodes.map((name) =>
    (clients.find(({ node }) => node === name)?.writesMs ?? []).toSorted((one, other) => one - other),
  );
  const middle = (of: (sorted: readonly number[]) => number | undefined): number =>
    medianInterval(ofNodes.map((sorted) => of(sorted) ?? Number.NaN)).median;
  return {
    median: middle((sorted) => medianInterval(sorted).median),
    low: middle((sorted) => sorted[Math.floor(sorted.length / 4)]),
    high: middle((sorted) => sorted.at(-1 - Math.floor(sorted.length / 4))),
  };
}
