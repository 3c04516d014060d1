import type { LocalNode, ProcessStart } from '#interfaces';

/** The start of a local process, as a definition sees it. */
export function localNode(start: ProcessStart, all: readonly string[]): LocalNode {
  const { node, listen, peers, dataDirectory, filesFolder, namedPorts = {}, advertised = {} } = start;
  return {
    name: node,
    index: all.indexOf(node),
    address: listen.host,
    port: listen.port,
    all,
    peers: Object.fromEntries(Object.entries(peers).map(([peer, { host, port }]) => [peer, `${host}:${port}`])),
    data: dataDirectory,
    ...(filesFolder !== undefined && { filesFolder }),
    namedPorts,
    advertised,
  };
}
