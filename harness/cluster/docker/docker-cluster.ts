import type Docker from 'dockerode';
import { allOrFirstFailure } from '#foundation';
import type { ContainerSetup, RunContext, System } from '#interfaces';
import type { SeenAttempt } from '../blocked-attempts.ts';
import type { AssertionFolders, ClusterDriver, ClusterResources } from '../drivers.ts';
import { eachImage, imageSources } from '../images/each-image.ts';
import type { ClockAgent } from '../injectors/clock/clock-agent.ts';
import { removeDisks } from '../injectors/disk/node-disk.ts';
import { linkDelays, noDelays } from '../injectors/links/link-delays.ts';
import { linkQuality, linkSteering } from '../injectors/links/link-steering.ts';
import type { ProxyNetwork } from '../injectors/links/proxy-network.ts';
import type { NodeFolders } from '../node-folders.ts';
import { startClockContainer } from './clock-container.ts';
import { attemptsInCluster } from './closed-network.ts';
import { ContainerDriver } from './container-driver.ts';
import { hasPath } from './container-file.ts';
import { joinNetwork } from './controller/own-container.ts';
import type { Engine } from './engine.ts';
import { filteredSilence } from './filtered-silence.ts';
import type { PacketFilter } from './holder/protocol.ts';
import { Holder, type HolderParts } from './holder.ts';
import { LinkFilter } from './link-filter.ts';
import { startNameServer } from './name-server.ts';
import { guardNetworks } from './network-guard.ts';
import { openProxiedLinks, reachProxiedLinks } from './proxied-links.ts';
import { recordImages, recordVersions } from './record-images.ts';
import { tunnelPort } from './relay/packet-relay.ts';
import { RelayedLinks } from './relay/relayed-links.ts';
import { tunnelContainers } from './relay/tunnel-containers.ts';
import { removeCluster, removeContainer } from './remove-cluster.ts';
import { RoutedLinks } from './routed-links.ts';
import { createRunNetwork } from './run-network.ts';
import { closedPlaces, gatewayAddress, nodeAddress } from './subnet.ts';

/** What every cluster in the engine needs. */
export type EngineClusterParts = Readonly<{
  engine: Engine;
  /** The image of the holders and helpers that filter packets. */
  holderImage: string;
  packetFilter: PacketFilter;
  /** The name of the network and, with a suffix, of each container. Unique for each cluster. */
  name: string;
  labels: Readonly<Record<string, string>>;
  system: System;
  place: RunContext;
  /** The image of the tunnels between nodes; null: no packets are relayed. */
  tunnelImage: string | null;
  /** Called when no container needs the images of the run any more. */
  releaseImages(): Promise<void>;
}>;

export type DockerClusterParts = EngineClusterParts &
  Readonly<{
    setup: ContainerSetup;
    /** By node. A node without one runs `holderImage`. */
    images: ReadonlyMap<string, string>;
    /** Those that an upgrade changes. */
    upgradeImages: ReadonlyMap<string, string>;
  }>;

type Addresses = Readonly<Record<string, string>>;

/** Nodes in containers. Each uses the network of its holder, and all holders share a bridge of this cluster. */
export class DockerCluster implements ClusterDriver {
  readonly #parts: DockerClusterParts;
  #proxies: ProxyNetwork | null = null;
  #relayed: RelayedLinks | null = null;
  #clockAgent: ClockAgent | null = null;
  /** The holders, if their network is closed. */
  #closed: readonly Holder[] = [];
  #hasShell: ReadonlyMap<string, boolean> = new Map();

  constructor(parts: DockerClusterParts) {
    this.#parts = parts;
  }

  async create(signal: AbortSignal, _assertions: AssertionFolders, folders: NodeFolders): Promise<ClusterResources> {
    const { engine, name, labels, system, setup, place, tunnelImage } = this.#parts;
    const { ports = null, startsFirstAlone } = setup;
    const steering = linkSteering(system, place);
    const quality = ports === null ? null : linkQuality(system, place);
    const delays = linkDelays(system.nodes, place);
    const access = ports !== null ? 'published' : setup.reachesOutside === true ? 'open' : 'closed';
    const { subnet } = await createRunNetwork(engine.docker, { name, labels, access });
    const closed = access === 'closed' ? closedPlaces(subnet) : null;
    signal.throwIfAborted();
    const joined = await joinNetwork(engine.docker, name); // it is left when the network is removed
    const gateway = joined?.address ?? closed?.machine ?? gatewayAddress(subnet);
    const addresses = Object.fromEntries(
      system.nodes.map((node, index) => [node, nodeAddress(subnet, index)] as const),
    );
    if (ports !== null && (steering !== null || quality !== null || delays !== noDelays)) {
      this.#proxies = await openProxiedLinks(addresses, { gateway, ports, steering, quality, delays });
    }
    this.#clockAgent = await startClockContainer(this.#parts);
    const servers = closed === null ? [] : [{ network: name, address: closed.nameServer }];
    const { holderImage: toolImage, packetFilter } = this.#parts;
    const helpers = { docker: engine.docker, name, labels, toolImage, packetFilter, signal };
    const ofNetwork = { hasControllerJoined: joined !== null, nameServer: closed?.nameServer };
    const starting = allOrFirstFailure(system.nodes.map((node) => this.#startHolder(node, addresses, ofNetwork)));
    await allOrFirstFailure<unknown>([
      starting,
      startNameServer(servers, helpers),
      ...(closed === null ? [] : [guardNetworks(helpers)]),
    ]);
    const holders = await starting;
    this.#hasShell = await eachImage(
      system,
      imageSources(setup),
      async (source, { node }) => !('name' in source) || hasShell(engine.docker, this.#imageOf(node), labels),
    );
    const drivers = await allOrFirstFailure(
      holders.map((holder, index) => this.#createNode(holder, index, addresses, folders)),
    );
    if (closed !== null) this.#closed = holders;
    await recordImages(place.directory, drivers);
    await recordVersions(drivers, setup);
    if (tunnelImage !== null) {
      this.#relayed = new RelayedLinks(holders, place);
      const ownerOf = (node: string): string => holders.find((holder) => holder.node === node)?.id ?? '';
      const start = tunnelContainers(ownerOf, { docker: engine.docker, image: tunnelImage, name, labels });
      await this.#relayed.open(gateway, start, signal);
    }
    const proxies = this.#proxies;
    const packets = this.#relayed;
    if (proxies !== null) await allOrFirstFailure(holders.map((holder) => reachProxiedLinks(holder, proxies)));
    const onlyTo =
      access === 'published' ? [...Object.values(addresses), ...(proxies === null ? [] : [gateway])] : null;
    const filter = new LinkFilter(holders, { ports, onlyTo, ...(packets !== null && { tunnelPort }) });
    await filter.open();
    const links = proxies === null ? filter : new RoutedLinks({ betweenNodes: proxies, fromClients: filter });
    const badLinks = quality?.links ?? packets?.badLinks ?? null;
    const networks = { silence: (node: string) => filteredSilence(filter, node, true) };
    return { drivers, links, networks, badLinks, packets, proxies, steering, startsFirstAlone, gate: packets?.gate };
  }

  blockedAttempts(logOf: (node: string) => Promise<string>): Promise<readonly SeenAttempt[]> {
    const { engine, name, system } = this.#parts;
    const services = this.#closed.map((holder) => ({
      service: holder.node,
      container: holder.id,
      log: () => logOf(holder.node),
      dialled: () => holder.unanswered(),
    }));
    return attemptsInCluster(services, { docker: engine.docker, name, secrets: system.secrets });
  }

  async remove(): Promise<void> {
    const { engine, name, place, releaseImages } = this.#parts;
    this.#relayed?.[Symbol.dispose]();
    await this.#clockAgent?.[Symbol.asyncDispose]();
    await this.#proxies?.[Symbol.asyncDispose]();
    await removeCluster(engine.docker, name, () => removeDisks(place.directory).then(releaseImages));
  }

  #imageOf(node: string): string {
    return this.#parts.images.get(node) ?? this.#parts.holderImage;
  }

  #startHolder(
    node: string,
    hosts: Addresses,
    ofNetwork: Pick<HolderParts, 'hasControllerJoined' | 'nameServer'>,
  ): Promise<Holder> {
    const { engine, holderImage: image, packetFilter, name, labels, setup } = this.#parts;
    return Holder.start({
      docker: engine.docker,
      node,
      name: `${name}-${node}-holder`,
      image,
      network: name,
      address: hosts[node] ?? '',
      labels,
      packetFilter,
      hosts,
      ports: setup.ports ?? null,
      ...ofNetwork,
    });
  }

  #createNode(holder: Holder, index: number, addresses: Addresses, folders: NodeFolders): Promise<ContainerDriver> {
    const { engine, name, system, setup, place } = this.#parts;
    const { node, address } = holder;
    const port = setup.ports?.peer;
    const direct = Object.entries(addresses).flatMap(([peer, host]) =>
      peer === node || port === undefined ? [] : [[peer, { host, port }] as const],
    );
    return ContainerDriver.create({
      ...this.#parts,
      docker: engine.docker,
      holder,
      image: this.#imageOf(node),
      upgradeImage: this.#parts.upgradeImages.get(node) ?? null,
      name: `${name}-${node}`,
      secrets: system.secrets ?? {},
      place: { name: node, index, address, all: system.nodes, hasShell: this.#hasShell.get(node) ?? true },
      peers: this.#proxies?.peersOf(node) ?? Object.fromEntries(direct),
      files: folders.filesOf(node),
      // Only this image has libfaketime.
      clockMode: 'installation' in setup.image ? (place.clockMode ?? null) : null,
      clockAgent: this.#clockAgent,
      hasDisk: place.hasOwnDisks === true,
    });
  }
}

/** Whether an image has /bin/sh. It looks into a container with `labels`, which never starts. */
async function hasShell(docker: Docker, image: string, labels: Readonly<Record<string, string>>): Promise<boolean> {
  const options = { Image: image, Cmd: ['true'], NetworkDisabled: true, Labels: { ...labels } };
  const container = await docker.createContainer(options);
  try {
    return await hasPath(container, '/bin/sh');
  } finally {
    await removeContainer(docker, container.id);
  }
}
