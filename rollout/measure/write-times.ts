import { type MedianInterval, medianInterval } from '#foundation';

/** How long the successful writes at each node with clients took, in ms. `leader` null: the system has none. */
export type WriteTimes = Readonly<{
  leader: string | null;
  clients: readonly Readonly<{ node: string; writesMs: readonly number[] }>[];
}>;

/**
 * The median of the medians at these nodes, which is the figure that `quorum check --latency` predicts. A node that is listed several
 * times has more weight. Its bounds are the medians of the bounds. Pure.
 */
export function typicalTime({ clients }: WriteTimes, nodes: readonly string[]): MedianInterval {
  const ofNodes = nodes.map((name) => medianInterval(clients.find(({ node }) => node === name)?.writesMs ?? []));
  const middle = (part: keyof MedianInterval): number => medianInterval(ofNodes.map((one) => one[part])).median;
  return { median: middle('median'), low: middle('low'), high: middle('high') };
}
