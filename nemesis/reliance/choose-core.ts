import type { NodesInRoles } from '#interfaces';
import type { QuorumFamily } from '#quorums';
import { without } from '../grudge.ts';
import { votingNodes } from '../roles.ts';

/** The `nodes` stay, and are just enough for an election and a write. No write can succeed without each of `reliedOn`. */
export type Core = Readonly<Record<'nodes' | 'reliedOn' | 'without', readonly string[]>>;

/** `suspects`: the most wanted one comes last. `unwell`: the nodes that must not stay. `turn`: another one takes other nodes away, if there is a choice. */
type CoreWish = Readonly<{
  suspects: readonly string[];
  unwell: readonly string[];
  leader: string | null;
  turn: number;
}>;

/** A smallest quorum with the leader and as many suspects as fit. Null: no write would depend on a suspect, or too few nodes can be spared. Pure. */
export function chooseCore(
  cluster: NodesInRoles,
  quorums: QuorumFamily,
  { suspects, unwell, leader, turn }: CoreWish,
): Core | null {
  const setOf = (nodes: readonly string[]): number =>
    nodes.reduce((set, one) => set | (1 << cluster.nodes.indexOf(one)), 0);
  const canWrite = (set: number): boolean => quorums.isClassic(set) || quorums.isFast(set);
  const others = without(votingNodes(cluster), suspects);
  const first = turn % Math.max(1, others.length);
  let { nodes } = cluster;
  for (const node of [...unwell, ...others.slice(first), ...others.slice(0, first), ...suspects]) {
    const rest = without(nodes, [node]);
    if (node !== leader && quorums.isPhase1(setOf(rest)) && quorums.isClassic(setOf(rest))) nodes = rest;
  }
  const reliedOn = nodes.filter((node) => suspects.includes(node) && !canWrite(setOf(without(nodes, [node]))));
  const away = without(cluster.nodes, nodes);
  if (unwell.some((node) => nodes.includes(node))) return null;
  return reliedOn.length === 0 || away.length === 0 ? null : { nodes, reliedOn, without: away };
}
