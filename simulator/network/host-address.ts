import type { HostNetworks } from '../protocol.ts';

/**
 * The address of a host, such as `10.0.0.1` for the host with index 0. Nodes count from 0, and the clients come last. A host without a fixed
 * address never gets that of another.
 */
export function hostAddress(name: string, index: number, networks: HostNetworks = {}): string {
  const fixed = Object.values(networks).map(({ address }) => address);
  let address = networks[name]?.address;
  for (let block = 0; address === undefined; block += 1) {
    const free = `10.0.${block}.${index + 1}`;
    if (!fixed.includes(free)) address = free;
  }
  return address;
}

/** Stands for the machine around containers. Its ports lead to the hosts that publish them. */
export const gatewayAddress = '169.254.1.2';
