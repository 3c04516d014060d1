import type Docker from 'dockerode';
import { invariant } from '#foundation';
import type { Move } from '../injectors/node-networks.ts';
import type { SpareAddresses } from '../spare-addresses.ts';

type Endpoint = Readonly<{
  IPAddress: string;
  IPAMConfig?: Readonly<{ IPv4Address?: string }> | null;
  Aliases?: string[] | null;
  Links?: string[] | null;
}>;

/**
 * Gives a stopped container another address in each of its networks. It keeps its names, so the engine's DNS leads there as soon as it
 * runs. @throws UsageError
 */
export async function moveContainer(
  docker: Docker,
  container: Docker.Container,
  spare: SpareAddresses,
): Promise<Move & Readonly<{ addresses: readonly string[] }>> {
  const endpointsNow = async (): Promise<Readonly<Record<string, Endpoint>>> =>
    (await container.inspect()).NetworkSettings.Networks;
  const before = await endpointsNow();
  const addresses: string[] = [];
  for (const [name, { Aliases, Links }] of Object.entries(before)) {
    const network = docker.getNetwork(name);
    const pool = (await network.inspect()).IPAM?.Config?.find(({ Subnet }) => Subnet?.includes('.'));
    invariant(pool?.Subnet !== undefined, 'each network of a run has a subnet', { name });
    const members = await docker.listContainers({ all: true, filters: { network: [name] } });
    const taken = [
      ...members.map(({ NetworkSettings }) => addressOf(NetworkSettings.Networks[name])),
      ...Object.values((pool as { AuxiliaryAddresses?: Record<string, string> }).AuxiliaryAddresses ?? {}),
      addressOf(before[name]),
      pool.Gateway ?? '',
    ];
    const address = spare.next(pool.Subnet, taken);
    await network.disconnect({ Container: container.id, Force: true });
    const names = { Aliases: Aliases ?? [], Links: Links ?? [] };
    await network.connect({
      Container: container.id,
      EndpointConfig: { IPAMConfig: { IPv4Address: address }, ...names },
    });
    addresses.push(address);
  }
  const textOf = (endpoints: typeof before): string => Object.values(endpoints).map(addressOf).join(' and ');
  const to = addresses.join(' and ');
  return { addresses, from: textOf(before), to, hasMoved: async () => textOf(await endpointsNow()) === to };
}

/** The address that it has, or else the one that it gets at its next start. */
function addressOf(endpoint: Endpoint | undefined): string {
  return endpoint?.IPAddress || (endpoint?.IPAMConfig?.IPv4Address ?? '');
}
