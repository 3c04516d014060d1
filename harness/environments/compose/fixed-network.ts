import type Docker from 'dockerode';
import { UsageError } from '#foundation';
import { refusalStatus } from '../docker/engine.ts';
import { overlaps } from '../docker/subnet.ts';
import type { AddressPool } from './compose-file.ts';

export type FixedNetworkRequest = Readonly<{
  name: string;
  pool: AddressPool;
  labels: Readonly<Record<string, string>>;
  isInternal: boolean;
  /** The name of the network in the Compose file `path`. */
  key: string;
  path: string;
}>;

/** Creates a network with the addresses that a Compose file requires. @throws UsageError when another network has it */
export async function createFixedNetwork(docker: Docker, request: FixedNetworkRequest): Promise<void> {
  const { name, pool, labels, isInternal, key, path } = request;
  const { subnet, gateway, ip_range: range, aux_addresses: reserved } = pool;
  const config = {
    Subnet: subnet,
    ...(gateway !== undefined && { Gateway: gateway }),
    ...(range !== undefined && { IPRange: range }),
    ...(reserved !== undefined && { AuxiliaryAddresses: reserved }),
  };
  try {
    await docker.createNetwork({
      Name: name,
      Driver: 'bridge',
      CheckDuplicate: true,
      Labels: { ...labels },
      Internal: isInternal,
      IPAM: { Driver: 'default', Config: [config] },
    });
  } catch (error) {
    if (refusalStatus(error) === null || !(error instanceof Error)) throw error;
    const others = (await docker.listNetworks()).filter((network) =>
      network.IPAM?.Config?.some((range) => overlaps(range.Subnet ?? '', subnet)),
    );
    const why =
      others[0] === undefined
        ? error.message
        : `${others[0].Name} already uses addresses in it; remove that network, or choose another subnet`;
    throw new UsageError(`${path}: the network ${key} needs the subnet ${subnet}, but ${why}.`);
  }
}
