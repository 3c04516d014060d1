import { createHash } from 'node:crypto';
import { nodeAddress } from '../docker/subnet.ts';
import {
  type ComposeFile,
  type ComposeService,
  type MountedVolume,
  type NetworkOfService,
  networksOf,
  startedServices,
} from './compose-file.ts';
import { type Mount, mountOf, type PathKind } from './mounts.ts';
import { listedMappings, listedPorts, portsLabel, publishedLabel } from './ports.ts';

/** A network that was created for a run. `hasFreeAddresses`: its subnet was chosen here, and not by the Compose file. */
export type ProjectNetwork = Readonly<{ name: string; subnet: string; hasFreeAddresses: boolean }>;

export type OwnProjectParts = Readonly<{
  /** Keyed by their names in the file. */
  networks: Readonly<Record<string, ProjectNetwork>>;
  /** Maps each host folder that a container may write to, to the volume with its copy. */
  copies: ReadonlyMap<string, string>;
  kindOf(path: string): PathKind;
  /** The labels for everything that the project creates. */
  labels: Readonly<Record<string, string>>;
}>;

/**
 * The project that a run starts from a Compose file. It shares nothing with other containers that were started from the same file:
 * no container name, port, network, volume, image or writable file.
 */
export function ownProject(file: ComposeFile, parts: OwnProjectParts): ComposeFile {
  const { networks, copies, labels } = parts;
  const services = Object.entries(startedServices(file));
  const images = builtImages(services.map(([, service]) => service));
  const { version: _version, name: _name, ...others } = file;
  return {
    ...others,
    services: Object.fromEntries(
      services.map(([name, service], index) => [name, ownService(service, { ...parts, images, index })]),
    ),
    networks: Object.fromEntries(
      Object.entries(networks).map(([key, { name }]) => [key, { external: true, name }] as const),
    ),
    volumes: {
      ...Object.fromEntries(Object.keys(file.volumes ?? {}).map((volume) => [volume, { labels }])),
      ...Object.fromEntries([...copies.values()].map((name) => [name, { external: true, name }])),
    },
  };
}

type ServiceParts = OwnProjectParts & Readonly<{ images: ReadonlyMap<string, string>; index: number }>;

function ownService(service: ComposeService, parts: ServiceParts): ComposeService {
  const { container_name: host, ports: _ports, logging: _logging, networks: _networks, volumes, ...others } = service;
  const networks = Object.entries(networksOf(service)).map(
    ([key, network]) => [key, ownNetwork(network, { host, network: parts.networks[key], index: parts.index })] as const,
  );
  const image = imageOf(service, parts.images);
  return {
    ...others,
    ...(image !== undefined && { image }),
    ...(networks.length > 0 && { networks: Object.fromEntries(networks) }),
    ...(volumes !== undefined && { volumes: volumes.map((volume) => ownMount(mountOf(volume), parts)) }),
    labels: {
      ...labelsIn(service.labels),
      ...parts.labels,
      [portsLabel]: listedPorts(service).join(','),
      [publishedLabel]: listedMappings(service).join(','),
    },
  };
}

/** Every service gets an address that stays the same when its container starts again. */
function ownNetwork(
  given: NetworkOfService | null,
  { host, network, index }: Readonly<{ host: string | undefined; network: ProjectNetwork | undefined; index: number }>,
): NetworkOfService {
  const aliases = [...(given?.aliases ?? []), ...(host === undefined ? [] : [host])];
  return {
    ...(network?.hasFreeAddresses === true && { ipv4_address: nodeAddress(network.subnet, index) }),
    ...given,
    ...(aliases.length > 0 && { aliases }),
  };
}

function ownMount(mount: Mount, { copies, kindOf }: ServiceParts): MountedVolume {
  const { type, source, target, read_only: isReadOnly } = mount;
  if (type !== 'bind' || source === undefined) return mount;
  const copy = copies.get(source);
  if (copy !== undefined && isReadOnly !== true)
    return { type: 'volume', source: copy, target, volume: { nocopy: true } };
  return kindOf(source) === 'file' ? { ...mount, read_only: true } : mount;
}

/** Images that the file builds, each with its name in the run: the user's own image of that name is not replaced. */
function builtImages(services: readonly ComposeService[]): ReadonlyMap<string, string> {
  const built = services.filter(({ image, build }) => image !== undefined && build !== undefined);
  return new Map(built.map((service) => [service.image ?? '', ownImage(service.build)]));
}

function imageOf({ image, build }: ComposeService, images: ReadonlyMap<string, string>): string | undefined {
  if (build !== undefined) return ownImage(build);
  return image === undefined ? undefined : (images.get(image) ?? image);
}

function ownImage(build: ComposeService['build']): string {
  return `ballotproof-compose:${createHash('sha256').update(JSON.stringify(build)).digest('hex').slice(0, 16)}`;
}

/** Labels are a list of `name=value`, or a map. */
function labelsIn(labels: unknown): Readonly<Record<string, unknown>> {
  if (!Array.isArray(labels)) return typeof labels === 'object' ? { ...labels } : {};
  return Object.fromEntries(
    labels.map(String).map((label) => [label.split('=', 1)[0] ?? '', label.replace(/^[^=]*=?/, '')]),
  );
}
