import { without } from '../grudge.ts';
import type { NamedQuorums } from './named-quorums.ts';

type Nodes = readonly string[];

/** Up to so many nodes, each way to divide them is tried. More are only cut in two at each place, which is exact for quorums by size. */
const searchedNodesMax = 15;

/** Two minimal phase-1 quorums that share no node. They avoid the first nodes of `order` if they can. Null: there are none. Pure. */
export function rivalQuorums(quorums: NamedQuorums, order: Nodes = quorums.nodes): readonly [Nodes, Nodes] | null {
  const elects = (nodes: Nodes): boolean => quorums.hold('leader-change', nodes);
  const search = (side: Nodes, undecided: Nodes): Nodes | null => {
    if (!elects(without(order, side)) || !elects([...side, ...undecided])) return null;
    const [next, ...rest] = undecided;
    if (next === undefined || elects(side)) return side;
    return search([...side, next], rest) ?? (order.length > searchedNodesMax ? null : search(side, rest));
  };
  const side = search([], order.toReversed());
  if (side === null) return null;
  const one = quorums.smallest('leader-change', side, order);
  return [one, quorums.smallest('leader-change', without(order, one), order)];
}
