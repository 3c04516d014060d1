import type { CutLink, CuttableLinks, LinkObservation } from '#interfaces';
import type { Link } from '#nemesis';
import type { ProxyNetwork } from '../injectors/links/proxy-network.ts';
import type { NodeProcesses } from './connection-senders.ts';
import { directConnections } from './direct-connections.ts';

/**
 * The proxies between nodes that may also learn each other's real addresses, and then talk past them. `networks`: one for each port, by its
 * `PortId`.
 */
export function watchedLinks(
  networks: ReadonlyMap<string, ProxyNetwork>,
  nodes: readonly NodeProcesses[],
): CuttableLinks {
  const each = <Result>(
    links: readonly CutLink[],
    act: (network: ProxyNetwork, own: readonly Link[]) => Result,
  ): Result[] => Array.from(networks, ([name, network]) => act(network, proxiedIn(name, links)));
  const observe = async (link: CutLink): Promise<LinkObservation> => {
    const [first = 'undecided', ...others] = (
      await Promise.all(each([link], (network, own) => network.observe(own)))
    ).flat();
    return others.every((state) => state === first) ? first : 'undecided';
  };
  return {
    cut: async (owner, links) => void (await Promise.all(each(links, (network, own) => network.cut(owner, own)))),
    restore: async (owner, links) =>
      void (await Promise.all(each(links, (network, own) => network.restore(owner, own)))),
    observe: (links) => Promise.all(links.map(observe)),
    traffic: async (links) => {
      const direct = directConnections(new Map(nodes.map((one) => [one.node, one.pids()])));
      const proxies = each(links, (network, own) => own.map((link) => network.proxy(link))).flat();
      return {
        stopped: proxies.reduce((sum, { stopped }) => sum + stopped, 0),
        bypassed: links.filter(({ from, to }) => direct.some((other) => other.from === from && other.to === to)),
      };
    },
  };
}

/** A proxy carries both directions of the connections that one node makes to a port of another. */
function proxiedIn(name: string, links: readonly CutLink[]): readonly Link[] {
  return links.flatMap(({ from, to, port }) => {
    if (port !== undefined && port.id !== name) return [];
    return port?.at === 'from' ? { from: to, to: from } : { from, to };
  });
}
