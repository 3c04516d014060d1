import { OperatingError, waitUntil } from '#foundation';
import type { NodePorts } from '#interfaces';
import { ProxyNetwork, type ProxyNetworkOptions } from '../injectors/links/proxy-network.ts';
import type { FilteredNetwork } from './link-filter.ts';
import { addressPool } from './run-network.ts';

const dialTimeoutMs = 2_000;
const remedy = 'Steered and delayed links are routed through this machine. Use --environment process';

/**
 * Opens a link through this machine for each pair of containers. `gateway` is the address of this machine in their network.
 * @throws OperatingError LINK_NOT_REACHABLE
 */
export async function openProxiedLinks(
  addresses: Readonly<Record<string, string>>,
  {
    gateway,
    ports,
    ...options
  }: Readonly<{ gateway: string; ports: NodePorts }> & Pick<ProxyNetworkOptions, 'steering' | 'quality' | 'delays'>,
): Promise<ProxyNetwork> {
  try {
    const links = await ProxyNetwork.open(Object.keys(addresses), { ...options, host: gateway, linksClients: false });
    for (const [node, host] of Object.entries(addresses)) links.retarget(node, host, ports);
    return links;
  } catch (error) {
    const what = `the controller cannot listen on ${gateway}, so the engine runs on another machine or without root`;
    throw new OperatingError('LINK_NOT_REACHABLE', `${what}. ${remedy}.`, { cause: error });
  }
}

/** Checks that a container can reach its links through the firewall. @throws OperatingError LINK_NOT_REACHABLE */
export async function reachProxiedLinks(holder: FilteredNetwork, links: ProxyNetwork): Promise<void> {
  for (const [to, { host, port }] of Object.entries(links.peersOf(holder.node))) {
    await holder.dial(host, port, dialTimeoutMs);
    // The result must be read from the link. No node listens yet, so the link may reset the connection before the container sees it as
    // open. Also, this process may be busy and accept the connection later than the kernel.
    const proxy = links.proxy({ from: holder.node, to });
    if (await waitUntil(() => proxy.counters.admitted > 0, { timeoutMs: dialTimeoutMs })) continue;
    const what = `the container of ${holder.node} cannot reach ${host}:${port} on this machine`;
    throw new OperatingError(
      'LINK_NOT_REACHABLE',
      `${what}. ${remedy}, or let ${addressPool()} in through the firewall.`,
    );
  }
}
