import { networkInterfaces } from 'node:os';
import type Docker from 'dockerode';
import { OperatingError } from '#foundation';
import { defaultRoute } from './closed-network.ts';
import { leaveNetwork } from './controller/own-container.ts';
import { refusalStatus, unlessRefused } from './engine.ts';
import { closedPlaces, defaultPool, freeSubnets, gatewayAddress, isPool } from './subnet.ts';

export type RunNetwork = Readonly<{ name: string; subnet: string }>;

/**
 * `open`: containers connect to other machines, with the source address of this one. `closed`: their default route leads nowhere, and the network
 * needs a guard. `published`: it gives no way to other machines, and its holders close the rest. `internal`: as a Compose file means that.
 */
export type NetworkAccess = 'open' | 'closed' | 'published' | 'internal';

/** The addresses of a network, as the engine takes them. */
export type SubnetConfig = NonNullable<Docker.IPAM['Config']>[number];

/** The environment variable with the range that networks are taken from, for example `10.42.0.0/16`. */
const poolVariable = 'BALLOTPROOF_SUBNETS';

const attemptsMax = 50;

/**
 * Creates the network of a run on the first free subnet. If another run takes it first, the engine refuses it, and the next
 * one is tried. @throws OperatingError NO_FREE_SUBNET
 */
export async function createRunNetwork(
  docker: Docker,
  {
    name,
    labels,
    access = 'closed',
    configOf = (subnet) =>
      access === 'closed' ? closedConfig(subnet) : { Subnet: subnet, Gateway: gatewayAddress(subnet) },
  }: Readonly<{
    name: string;
    labels: Readonly<Record<string, string>>;
    access?: NetworkAccess;
    configOf?: (subnet: string) => SubnetConfig;
  }>,
): Promise<RunNetwork> {
  const pool = addressPool();
  let refusal: unknown;
  for (const subnet of freeSubnets(pool, await usedRanges(docker)).slice(0, attemptsMax)) {
    try {
      await createNetwork(docker, { name, labels, access, config: configOf(subnet) });
      return { name, subnet };
    } catch (error) {
      if (!isOverlap(error)) throw error;
      refusal = error;
    }
  }
  const remedy = `Run "ballotproof clean", or choose a different range, for example ${poolVariable}=10.42.0.0/16`;
  throw new OperatingError('NO_FREE_SUBNET', `no /24 of ${pool} is free for a network. ${remedy}.`, { cause: refusal });
}

export type NetworkRequest = Readonly<{
  name: string;
  labels: Readonly<Record<string, string>>;
  access: NetworkAccess;
  config: SubnetConfig;
}>;

/** Creates a network with the given addresses. */
export async function createNetwork(docker: Docker, { name, labels, access, config }: NetworkRequest): Promise<void> {
  await docker.createNetwork({
    Name: name,
    Driver: 'bridge',
    CheckDuplicate: true,
    Labels: { ...labels },
    IPAM: { Driver: 'default', Config: [config] },
    Internal: access === 'internal',
    EnableIPv6: false,
    Options: { 'com.docker.network.bridge.enable_ip_masquerade': String(access === 'open') },
  });
}

/** Removes a network. A missing network is not an error. */
export async function removeNetwork(docker: Docker, name: string): Promise<void> {
  await leaveNetwork(docker, name);
  await unlessRefused([404], () => docker.getNetwork(name).remove());
}

/** The range that the networks of runs are taken from. */
export function addressPool(): string {
  const named = process.env[poolVariable];
  return named === undefined || named === '' ? defaultPool : named;
}

/** The error in `BALLOTPROOF_SUBNETS`; null when there is none. */
export function addressPoolError(): string | null {
  const pool = addressPool();
  if (isPool(pool)) return null;
  return `${poolVariable}: "${pool}" is not an IPv4 range from /8 to /24, for example 10.42.0.0/16.`;
}

function closedConfig(subnet: string): SubnetConfig {
  const reserved = { [defaultRoute]: gatewayAddress(subnet) };
  return { Subnet: subnet, Gateway: closedPlaces(subnet).machine, AuxiliaryAddresses: reserved };
}

/** The ranges of the engine's networks and of this machine's interfaces, including bridges that a killed engine left. */
async function usedRanges(docker: Docker): Promise<readonly string[]> {
  const networks = await docker.listNetworks();
  return [
    ...networks.flatMap((network) => network.IPAM?.Config?.map(({ Subnet }) => Subnet ?? '') ?? []),
    ...Object.values(networkInterfaces()).flatMap((addresses) => addresses?.map(({ cidr }) => cidr ?? '') ?? []),
  ];
}

function isOverlap(error: unknown): boolean {
  return refusalStatus(error) !== null && error instanceof Error && /overlap/i.test(error.message);
}
