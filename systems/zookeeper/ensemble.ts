import type { Settings } from '#definitions';
import { invariant } from '#foundation';
import type { ClusterNode } from '#interfaces';
import { nodeNames, parseQuorumSystem, serverId, zooKeeperSetting } from '#quorums';

/** The id of a server, and the lines of its file that name all servers and their votes. */
export type Ensemble = Readonly<{ id: number; lines: readonly string[] }>;

/**
 * The ensemble as one server sees it. `addressOf` gives `host:port:port`, and `endOf` the rest of a line. A server that is no member of
 * its quorums is about to join by `reconfig`. It lists itself as an observer, so that new servers form no quorum of their own.
 * With the index -1, the lines have only the members.
 */
export function ensemble(
  { index, all }: Pick<ClusterNode, 'index' | 'all'>,
  { quorums }: Settings,
  addressOf: (node: string) => string,
  endOf: (node: string) => string = () => '',
): Ensemble {
  if (quorums === undefined)
    return { id: index + 1, lines: all.map((node, place) => `server.${place + 1}=${addressOf(node)}`) };
  const system = parseQuorumSystem(JSON.parse(quorums));
  // The nodes of a role have other names than quorums by size give them.
  const names = nodeNames(system).every((node) => all.includes(node)) ? all : nodeNames(system);
  const setting = zooKeeperSetting(system, names);
  invariant(setting !== null, 'the plan has checked that ZooKeeper can have the quorums');
  const member = setting.servers.find(({ node }) => node === names[index]);
  const name = all[index] ?? '';
  const own = member ?? { node: name, id: serverId(name, all), isObserver: true };
  const servers = [...setting.servers, ...(member === undefined && name !== '' ? [own] : [])].map(
    ({ node, id, isObserver }) => {
      const running = all[names.indexOf(node)] ?? node;
      return `server.${id}=${addressOf(running)}${isObserver ? ':observer' : ''}${endOf(running)}`;
    },
  );
  return {
    id: own.id,
    lines: [...(member?.isObserver === true ? ['peerType=observer'] : []), ...servers, ...setting.lines],
  };
}
