import type { CuttableLinks } from '../links/cuttable-links.ts';
import type { ProxyNetwork } from '../links/proxy-network.ts';
import { directConnections } from './direct-connections.ts';

/** The proxies between nodes that may also learn each other's real addresses, and then talk past them. */
export function watchedLinks(
  network: ProxyNetwork,
  nodes: readonly Readonly<{ node: string; pids(): readonly number[] }>[],
): CuttableLinks {
  return {
    cut: (owner, links) => network.cut(owner, links),
    restore: (owner, links) => network.restore(owner, links),
    observe: (links) => network.observe(links),
    traffic: async (links) => {
      const direct = directConnections(new Map(nodes.map((each) => [each.node, each.pids()])));
      return {
        stopped: links.reduce((sum, link) => sum + network.proxy(link).stopped, 0),
        bypassed: links.filter(({ from, to }) => direct.some((other) => other.from === from && other.to === to)),
      };
    },
  };
}
