import { sdkLibraryPath } from '#simulator';
import { withAssertionVariables } from '../assertion-files.ts';
import { wholeLog } from '../docker/container-start.ts';
import { buildOf, ownImage } from './built-images.ts';
import {
  type ComposeFile,
  type ComposeService,
  type MountedVolume,
  type NetworkOfService,
  networksOf,
} from './compose-file.ts';
import { innerTarget, type Mount, mountOf, type PathKind, realFolder } from './mounts.ts';
import { listedMappings, listedPorts, portsLabel, publishedLabel } from './ports.ts';

/** A network that was created for a run, with the address of each service. */
export type ProjectNetwork = Readonly<{ name: string; addresses: Readonly<Record<string, string>> }>;

/** The folder of this machine that gets the assertions of a node, and the library for its SDKs; null: it gets none. */
export type AssertionMounts = Readonly<{ folder: string; library: string | null }>;

export type OwnProjectParts = Readonly<{
  /** Keyed by their names in the file. */
  networks: Readonly<Record<string, ProjectNetwork>>;
  /** Maps each host folder that has a copy to its volume. */
  copies: ReadonlyMap<string, string>;
  /** Maps the real path of each host file that has a copy to that copy (default: none). */
  fileCopies?: ReadonlyMap<string, string>;
  kindOf(path: string): PathKind;
  /** By service (default: none). */
  assertions?: ReadonlyMap<string, AssertionMounts>;
  /** The labels for everything that the project creates. */
  labels: Readonly<Record<string, string>>;
}>;

/**
 * The project that a run starts from a Compose file. It shares nothing with other containers that were started from the same file:
 * no container name, port, network, volume, image or writable file.
 */
export function ownProject(file: ComposeFile, parts: OwnProjectParts): ComposeFile {
  const { networks, copies, labels } = parts;
  const { version: _version, name: _name, ...others } = file;
  return {
    ...others,
    services: Object.fromEntries(
      Object.entries(file.services).map(([name, service]) => [
        name,
        withAssertions(ownService(service, { ...parts, file, name }), parts.assertions?.get(name)),
      ]),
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

type ServiceParts = OwnProjectParts & Readonly<{ file: ComposeFile; name: string }>;

function ownService(service: ComposeService, parts: ServiceParts): ComposeService {
  const { container_name: _name, ports: _ports, networks: _networks, profiles: _profiles, ...kept } = service;
  const { volumes, depends_on: needed, ...others } = withOwnImage(kept, parts.file);
  const networks = Object.keys(networksOf(service)).map((key) => [key, ownNetwork(service, key, parts)] as const);
  const started = Object.entries(needed ?? {}).filter(
    ([name, { required }]) => required !== false || name in parts.file.services,
  );
  return {
    ...others,
    logging: { driver: wholeLog.Type, options: wholeLog.Config },
    ...(started.length > 0 && { depends_on: Object.fromEntries(started) }),
    ...(networks.length > 0 && { networks: Object.fromEntries(networks) }),
    ...(volumes !== undefined && {
      volumes: withInnerCopies(volumes.map(mountOf), parts).map((mount) => ownMount(mount, parts)),
    }),
    labels: {
      ...labelsIn(service.labels),
      ...parts.labels,
      [portsLabel]: listedPorts(service).join(','),
      [publishedLabel]: listedMappings(service).join(','),
    },
  };
}

export const assertionsInside = '/ballotproof-assertions';

/** They replace the variables and the library of the service. Its environment is a list of `name=value`, or a map. */
function withAssertions(service: ComposeService, mounts: AssertionMounts | undefined): ComposeService {
  if (mounts === undefined) return service;
  const { environment: own, volumes = [] } = service;
  const { folder, library } = mounts;
  const added = withAssertionVariables<string>(assertionsInside);
  const environment = Array.isArray(own)
    ? [
        ...Object.entries(added).map(([name, value]) => `${name}=${value}`),
        ...own.map(String).filter((one) => !Object.hasOwn(added, one.replace(/=.*/s, ''))),
      ]
    : withAssertionVariables(assertionsInside, labelsIn(own));
  return {
    ...service,
    environment,
    volumes: [
      ...volumes.filter((volume) => library === null || mountOf(volume).target !== sdkLibraryPath),
      { type: 'bind', source: folder, target: assertionsInside },
      ...(library === null ? [] : [{ type: 'bind', source: library, target: sdkLibraryPath, read_only: true }]),
    ],
  };
}

/** The names that the container has in the user's own project become aliases, because peers may use them. */
function ownNetwork(service: ComposeService, key: string, { file, name, networks }: ServiceParts): NetworkOfService {
  const given = networksOf(service)[key];
  const address = networks[key]?.addresses[name];
  const numbered = address === undefined ? [] : [`${file.name}-${name}-1`, `${file.name}_${name}_1`];
  const hosts = service.container_name === undefined ? numbered : [service.container_name];
  const network = file.networks?.[key]?.name ?? `${file.name}_${key}`;
  const aliases = [...(given?.aliases ?? []), ...hosts, ...[name, ...hosts].map((host) => `${host}.${network}`)];
  return { ...given, ...(address !== undefined && { ipv4_address: address }), aliases: [...new Set(aliases)] };
}

/** The reader of a folder that has no copy still has to see the copies of the folders in it. */
function withInnerCopies(mounts: readonly Mount[], { copies }: ServiceParts): readonly Mount[] {
  const added = mounts.flatMap(({ type, source, target }) => {
    if (type !== 'bind' || source === undefined || copies.has(source)) return [];
    return [...copies.keys()].flatMap((inner) => {
      const path = innerTarget(inner, { source, target }, mounts);
      return path === null ? [] : { type, source: inner, target: path, read_only: true };
    });
  });
  return [...mounts, ...added];
}

function ownMount(mount: Mount, { copies, fileCopies, kindOf }: ServiceParts): MountedVolume {
  const { type, source, target, read_only: isReadOnly } = mount;
  if (type !== 'bind' || source === undefined) return mount;
  const copy = copies.get(source);
  if (copy !== undefined)
    return {
      type: 'volume',
      source: copy,
      target,
      volume: { nocopy: true },
      ...(isReadOnly === true && { read_only: true }),
    };
  if (kindOf(source) !== 'file') return mount;
  const ofFile = fileCopies?.get(realFolder(source));
  return ofFile === undefined
    ? { ...mount, read_only: true }
    : { type, source: ofFile, target, read_only: isReadOnly === true };
}

/** An image that the file builds gets only Ballotproof's name. It is built before the project starts, and is never pulled. */
export function withOwnImage(service: ComposeService, file: ComposeFile): ComposeService {
  const source = buildOf(service, file);
  if (source === undefined) return service;
  const { pull_policy: _policy, build: _build, ...others } = service;
  return { ...others, image: ownImage(source) };
}

/** Labels are a list of `name=value`, or a map. */
function labelsIn(labels: unknown): Readonly<Record<string, unknown>> {
  if (!Array.isArray(labels)) return typeof labels === 'object' ? { ...labels } : {};
  return Object.fromEntries(
    labels.map(String).map((label) => [label.split('=', 1)[0] ?? '', label.replace(/^[^=]*=?/, '')]),
  );
}
