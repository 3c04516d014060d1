import type { CuttableLinks } from '#interfaces';
import type { ProxyNetwork } from '../../injectors/links/proxy-network.ts';
import type { NodeProcesses } from './connection-senders.ts';
import { directConnections } from './direct-connections.ts';

/** The proxies between nodes that may also learn each other's real addresses, and then talk past them. Each port has its own network. */
export function watchedLinks(networks: readonly ProxyNetwork[], nodes: readonly NodeProcesses[]): CuttableLinks {
  return {
    cut: async (owner, links) => void (await Promise.all(networks.map((network) => network.cut(owner, links)))),
    restore: async (owner, links) => void (await Promise.all(networks.map((network) => network.restore(owner, links)))),
    observe: async (links) => {
      const [first = [], ...others] = await Promise.all(networks.map((network) => network.observe(links)));
      return first.map((state, index) => (others.every((seen) => seen[index] === state) ? state : 'undecided'));
    },
    traffic: async (links) => {
      const direct = directConnections(new Map(nodes.map((each) => [each.node, each.pids()])));
      const proxies = networks.flatMap((network) => links.map((link) => network.proxy(link)));
      return {
        stopped: proxies.reduce((sum, { stopped }) => sum + stopped, 0),
        bypassed: links.filter(({ from, to }) => direct.some((other) => other.from === from && other.to === to)),
      };
    },
  };
}
