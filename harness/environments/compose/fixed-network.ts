import type Docker from 'dockerode';
import { UsageError } from '#foundation';
import { refusalStatus } from '../docker/engine.ts';
import type { RunNetwork } from '../docker/run-network.ts';
import { overlaps } from '../docker/subnet.ts';

export type FixedNetworkRequest = Readonly<{
  name: string;
  subnet: string;
  labels: Readonly<Record<string, string>>;
  isInternal: boolean;
  /** The name of the network in the Compose file `path`. */
  key: string;
  path: string;
}>;

/** Creates a network with the subnet that a Compose file requires. @throws UsageError when another network has it */
export async function createFixedNetwork(docker: Docker, request: FixedNetworkRequest): Promise<RunNetwork> {
  const { name, subnet, labels, isInternal, key, path } = request;
  try {
    await docker.createNetwork({
      Name: name,
      Driver: 'bridge',
      CheckDuplicate: true,
      Labels: { ...labels },
      Internal: isInternal,
      IPAM: { Driver: 'default', Config: [{ Subnet: subnet }] },
    });
    return { name, subnet };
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
