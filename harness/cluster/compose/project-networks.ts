import type Docker from 'dockerode';
import { allOrFirstFailure, UsageError } from '#foundation';
import { defaultRoute } from '../docker/closed-network.ts';
import { refusalStatus } from '../docker/engine.ts';
import { startNameServer } from '../docker/name-server.ts';
import { type GuardStart, guardNetworks } from '../docker/network-guard.ts';
import {
  createNetwork,
  createRunNetwork,
  type NetworkAccess,
  type NetworkRequest,
  type SubnetConfig,
} from '../docker/run-network.ts';
import { overlaps } from '../docker/subnet.ts';
import { closedProject, withNameServers } from './closed-project.ts';
import { type AddressPool, type ComposeFile, networksOf } from './compose-file.ts';
import { announceOnce } from './ignored-keys.ts';
import type { ProjectNetwork } from './own-project.ts';
import { closedAddresses, type ProjectAddresses, projectAddresses } from './project-addresses.ts';

type Project = Readonly<{ file: ComposeFile; path: string }>;
type NetworksStart = GuardStart & Readonly<{ reachesOutside: boolean; announce(line: string): void }>;

/**
 * Creates the networks of a project, by their names in the file, and returns the file that uses them. Without `reachesOutside` the
 * networks themselves are closed, so that holds for each container from its first packet on. @throws UsageError
 */
export async function createProjectNetworks(
  { file: given, path }: Project,
  start: NetworksStart,
): Promise<Readonly<{ file: ComposeFile; networks: Readonly<Record<string, ProjectNetwork>> }>> {
  const file = start.reachesOutside ? given : closedProject(given, path);
  for (const [name, { network_mode: mode }] of Object.entries(given.services))
    if (mode === 'host' && !start.reachesOutside)
      announceOnce(
        `warning: ${path}: the run ignores "network_mode: host" of ${name}, because its networks are closed.`,
        start.announce,
      );
  const networks: Record<string, ProjectNetwork> = {};
  const servers: Readonly<{ key: string; network: string; address: string }>[] = [];
  for (const key of new Set(Object.values(file.services).flatMap((service) => Object.keys(networksOf(service))))) {
    const name = `${start.name}-${key}`;
    const { fixed, nameServer } = await networkOfProject(key, { file, path }, { ...start, name });
    networks[key] = { name, addresses: fixed };
    if (nameServer !== undefined) servers.push({ key, network: name, address: nameServer });
  }
  await allOrFirstFailure([startNameServer(servers, start), ...(start.reachesOutside ? [] : [guardNetworks(start)])]);
  return { networks, file: withNameServers(file, new Map(servers.map(({ key, address }) => [key, address]))) };
}

/** The IPv4 addresses that the file demands for a network. Undefined: any will do. */
export function fixedPool(network: NonNullable<ComposeFile['networks']>[string] | undefined): AddressPool | undefined {
  const given = network?.ipam?.config?.find((range) => range.subnet?.includes('.'));
  return given?.subnet === undefined ? undefined : { ...given, subnet: given.subnet };
}

async function networkOfProject(
  key: string,
  { file, path }: Project,
  { docker, name, labels, reachesOutside }: NetworksStart,
): Promise<ProjectAddresses> {
  const network = file.networks?.[key];
  const ofRun = reachesOutside ? 'open' : 'closed';
  // It gives no default route, so a service that is in another network too takes its own address from that one.
  const access = network?.internal === true ? 'internal' : ofRun;
  const addressesIn = (pool: AddressPool): ProjectAddresses =>
    (reachesOutside ? projectAddresses : closedAddresses)(file, { key, pool, path });
  const given = fixedPool(network);
  if (given !== undefined) {
    const addresses = addressesIn(given);
    await createFixedNetwork(
      docker,
      { name, labels, access, config: engineConfig(addresses.pool, access) },
      { key, path },
    );
    return addresses;
  }
  if (Object.values(file.services).some((service) => networksOf(service)[key]?.ipv4_address !== undefined)) {
    throw new UsageError(
      `${path}: services have fixed addresses in the network ${key}, which each run creates anew; define it in the file, with a subnet in "ipam".`,
    );
  }
  const configOf = (subnet: string): SubnetConfig => {
    const { ip_range: _ofReplicas, ...pool } = addressesIn({ subnet }).pool;
    return engineConfig(pool, access);
  };
  const { subnet } = await createRunNetwork(docker, { name, labels, access, configOf });
  return addressesIn({ subnet });
}

function engineConfig(
  { subnet, gateway, ip_range: range, aux_addresses: all }: AddressPool,
  access: NetworkAccess,
): SubnetConfig {
  const { [defaultRoute]: _route, ...ofFile } = all ?? {};
  const reserved = access === 'internal' ? ofFile : all;
  return {
    Subnet: subnet,
    ...(gateway !== undefined && { Gateway: gateway }),
    ...(range !== undefined && { IPRange: range }),
    ...(reserved !== undefined && { AuxiliaryAddresses: reserved }),
  };
}

/** Creates the network `key` of the Compose file `path`, with the addresses that it requires. @throws UsageError when another network has them */
async function createFixedNetwork(
  docker: Docker,
  request: NetworkRequest,
  { key, path }: Readonly<{ key: string; path: string }>,
): Promise<void> {
  const subnet = request.config.Subnet ?? '';
  try {
    await createNetwork(docker, request);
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
