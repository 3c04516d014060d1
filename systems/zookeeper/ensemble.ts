import type { Settings } from '#definitions';
import { invariant } from '#foundation';
import type { ClusterNode } from '#interfaces';
import { nodeNames, parseQuorumSystem, zooKeeperSetting } from '#quorums';

/** The id of a server, and the lines of its file that name all servers and their votes. */
export type Ensemble = Readonly<{ id: number; lines: readonly string[] }>;

/** The ensemble as one server sees it. `addressOf` gives `host:port:port`. */
export function ensemble(
  { index, all }: Pick<ClusterNode, 'index' | 'all'>,
  { quorums }: Settings,
  addressOf: (node: string) => string,
): Ensemble {
  if (quorums === undefined)
    return { id: index + 1, lines: all.map((node, place) => `server.${place + 1}=${addressOf(node)}`) };
  const system = parseQuorumSystem(JSON.parse(quorums));
  // The nodes of a role have other names than quorums by size give them.
  const names = nodeNames(system).every((node) => all.includes(node)) ? all : nodeNames(system);
  const setting = zooKeeperSetting(system, names);
  const own = setting?.servers.find(({ node }) => node === names[index]);
  invariant(setting !== null && own !== undefined, 'the plan has checked that ZooKeeper can have the quorums');
  const servers = setting.servers.map(
    ({ node, id, isObserver }) =>
      `server.${id}=${addressOf(all[names.indexOf(node)] ?? node)}${isObserver ? ':observer' : ''}`,
  );
  return { id: own.id, lines: [...(own.isObserver ? ['peerType=observer'] : []), ...servers, ...setting.lines] };
}
