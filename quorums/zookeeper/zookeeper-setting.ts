import { asGroups } from '../settable.ts';
import type { QuorumSystem } from '../systems/system.ts';

/** Quorums as a `zoo.cfg` has them. */
export type ZooKeeperSetting = Readonly<{
  /** In the order of the nodes. */
  servers: readonly Readonly<{ node: string; id: number; isObserver: boolean }>[];
  /** The lines `group.` and `weight.`; none for a plain majority. */
  lines: readonly string[];
}>;

/**
 * What gives ZooKeeper these quorums; null if nothing does. The node n7 is `server.7`. Nodes with other names are numbered by their place
 * in `cluster`, so give the nodes of both settings during a change.
 */
export function zooKeeperSetting(system: QuorumSystem, cluster?: readonly string[]): ZooKeeperSetting | null {
  const setting = asGroups(system);
  if (setting === null) return null;
  const { nodes, weights, groups, observers } = setting;
  const idOf = numbering(cluster ?? nodes, 'n');
  const servers = nodes.map((node) => ({ node, id: idOf(node), isObserver: observers.includes(node) }));
  if (groups.length === 1 && servers.every(({ isObserver }, place) => weights[place] === (isObserver ? 0 : 1)))
    return { servers, lines: [] };
  const groupIdOf = numbering(
    groups.map(({ name }) => name),
    '',
  );
  const grouped = groups.flatMap((group) => group.nodes);
  const lines = [
    ...groups.map((group) => `group.${groupIdOf(group.name)}=${group.nodes.map(idOf).join(':')}`),
    ...servers.flatMap(({ node, id }, place) => (grouped.includes(node) ? [`weight.${id}=${weights[place]}`] : [])),
  ];
  return { servers, lines };
}

/** The number of a node as a server of `cluster`. */
export function serverId(node: string, cluster: readonly string[]): number {
  return numbering(cluster, 'n')(node);
}

/** The number that follows `prefix` if all names have one, and else their place, counted from 1. */
function numbering(names: readonly string[], prefix: string): (name: string) => number {
  const numberIn = (name: string): number => Number.parseInt(name.slice(prefix.length), 10);
  return names.every((name) => name === `${prefix}${numberIn(name)}`) ? numberIn : (name) => names.indexOf(name) + 1;
}
