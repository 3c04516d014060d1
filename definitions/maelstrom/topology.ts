export const topologyNames = ['grid', 'line', 'total', 'tree', 'tree2', 'tree3', 'tree4'] as const;
export type TopologyName = (typeof topologyNames)[number];

/** The neighbours of each node, for the message `topology`. It is only advice: every node can reach every other. */
export function topology(name: TopologyName, nodes: readonly string[]): Readonly<Record<string, readonly string[]>> {
  return Object.fromEntries(
    nodes.map((node, place) => [node, neighbours(name, place, nodes.length).flatMap((other) => nodes[other] ?? [])]),
  );
}

/** Places outside the cluster are allowed. */
function neighbours(name: TopologyName, place: number, count: number): readonly number[] {
  if (name === 'line') return [place - 1, place + 1];
  if (name === 'total') return Array.from({ length: count }, (_, other) => other).filter((other) => other !== place);
  if (name === 'grid') {
    const side = Math.ceil(Math.sqrt(count));
    const inRow = [place + 1, place - 1].filter((other) => Math.floor(other / side) === Math.floor(place / side));
    return [place + side, place - side, ...inRow];
  }
  const width = Number(name.slice('tree'.length) || 2);
  return [Math.floor((place - 1) / width), ...Array.from({ length: width }, (_, child) => place * width + child + 1)];
}
