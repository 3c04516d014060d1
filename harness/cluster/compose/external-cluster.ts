import { dirname, join } from 'node:path';
import { allOrFirstFailure, invariant, UsageError } from '#foundation';
import type { CutLink, ExternalNodes, LinkObservation } from '#interfaces';
import { clientsSender } from '#nemesis';
import { type SeenAttempt, searchedLines } from '../blocked-attempts.ts';
import { attachedLabel } from '../docker/attached-containers.ts';
import { startClockContainer } from '../docker/clock-container.ts';
import { attemptsInCluster } from '../docker/closed-network.ts';
import { containerOutput } from '../docker/container-output.ts';
import { joinNetwork, type Membership } from '../docker/controller/own-container.ts';
import type { EngineClusterParts } from '../docker/docker-cluster.ts';
import { filteredSilence } from '../docker/filtered-silence.ts';
import { FollowedOutput } from '../docker/followed-output.ts';
import { clusterLabel } from '../docker/labels.ts';
import { LinkFilter } from '../docker/link-filter.ts';
import { reachLabelled } from '../docker/reach-containers.ts';
import { recordImages } from '../docker/record-images.ts';
import { tunnelPort } from '../docker/relay/packet-relay.ts';
import { RelayedLinks } from '../docker/relay/relayed-links.ts';
import { tunnelContainers } from '../docker/relay/tunnel-containers.ts';
import { removeCluster } from '../docker/remove-cluster.ts';
import { addressText, hostRange } from '../docker/subnet.ts';
import type { AssertionFolders, ClusterDriver, ClusterResources } from '../drivers.ts';
import { removeDisks } from '../injectors/disk/node-disk.ts';
import type { NodeNetworks } from '../injectors/node-networks.ts';
import type { NodeFolders } from '../node-folders.ts';
import { SpareAddresses } from '../spare-addresses.ts';
import { AttachedDials } from './attached-dials.ts';
import { startProject } from './compose-project.ts';
import { containerVariants } from './container-variants.ts';
import { containersLabelled, serviceLabel } from './external-containers.ts';
import { type ComposedNode, ExternalNode, type ExternalNodeParts } from './external-node.ts';
import { moveContainer } from './move-container.ts';
import { NodeNetwork } from './node-network.ts';
import { awaitContainerJob, sideContainer, watchedContainer } from './watched-container.ts';

export type ExternalClusterParts = EngineClusterParts &
  Readonly<{ source: ExternalNodes; readyTimeoutMs: number; announce(line: string): void }>;

/** Externally defined nodes, from a Compose file that is started here, or in containers that are already running. */
export class ExternalCluster implements ClusterDriver {
  readonly #parts: ExternalClusterParts;
  readonly #joined: Readonly<{ network: string; joined: Membership }>[] = [];
  readonly #removed = new AbortController();
  #relayed: RelayedLinks | null = null;
  #composed: ReadonlyMap<string, ComposedNode> = new Map();
  #networks: readonly NodeNetwork[] = [];
  #outside: AttachedDials | null = null;

  constructor(parts: ExternalClusterParts) {
    this.#parts = parts;
  }

  /** Starts the project if there is one, and waits until each node is ready. @throws UsageError */
  async create(signal: AbortSignal, assertions: AssertionFolders, folders: NodeFolders): Promise<ClusterResources> {
    const {
      engine: { docker },
      name,
      holderImage: image,
      packetFilter,
      system,
      source,
      place,
      readyTimeoutMs,
    } = this.#parts;
    const runBeganAtSeconds = Math.floor(Date.now() / 1000);
    const isAttached = 'containers' in source;
    const containers = await this.#containers(signal, assertions, folders);
    signal.throwIfAborted();
    const networkOf = (node: string): NodeNetwork => {
      const id = containers.get(node);
      invariant(id !== undefined, 'each node has a container', { node });
      const labels = { ...this.#parts.labels, ...(isAttached && { [attachedLabel]: id }) };
      const container = docker.getContainer(id);
      return new NodeNetwork({ docker, node, container, name, image, packetFilter, labels, all: () => networks });
    };
    const networks: readonly NodeNetwork[] = system.nodes.map(networkOf);
    const watched = system.look?.services.map(networkOf) ?? [];
    this.#networks = [...networks, ...watched];
    const { secrets = {} } = system;
    for (const job of source.jobs ?? [])
      if (containers.has(job)) await awaitContainerJob(networkOf(job), secrets, signal);
    // What jobs have prepared is long on the disk when the power of a real machine fails.
    for (const { volumes } of this.#composed.values()) await volumes.disk?.sync();
    const restarting = system.roles.flatMap(({ nodes, restarts }) => (restarts === true ? nodes : []));
    const outside = await this.#attachedDials(networks);
    this.#outside = outside;
    const isRelayed = this.#parts.tunnelImage !== null;
    const links = new ExternalLinks(networks, { restarting, isRelayed, onlyTo: outside?.inside ?? null });
    const tunnelOf = this.#tunnels(networks);
    const keyPrefix = isAttached ? `${name.slice(-6)}-` : '';
    const clockAgent = await startClockContainer(this.#parts); // it is removed with the other containers
    const shared = { clockAgent, system, isAttached, keyPrefix, runBeganAtSeconds, renewRules: () => links.open() };
    const follow = ({ node, container }: NodeNetwork): FollowedOutput =>
      new FollowedOutput(container, {
        path: join(folders.temporary, 'output', node),
        since: runBeganAtSeconds,
        signal: this.#removed.signal,
      });
    const drivers = networks.map(
      (network) =>
        new ExternalNode({
          ...shared,
          docker,
          composed: this.#composed.get(network.node) ?? null,
          tunnel: tunnelOf(network),
          network,
          followed: isAttached ? follow(network) : undefined,
          files: folders.filesOf(network.node),
        }),
    );
    // A node's names include those that its peers give it, so all containers are inspected before any is asked.
    await Promise.all(networks.map((network) => network.locate()));
    for (const { container } of this.#networks) {
      for (const network of Object.keys((await container.inspect()).NetworkSettings.Networks)) {
        const joined = await joinNetwork(docker, network);
        if (joined !== null) this.#joined.push({ network, joined });
      }
    }
    try {
      await system.look?.watch(
        watched.map((network) => watchedContainer(network, watched, secrets)),
        signal,
      );
      await allOrFirstFailure(drivers.map((driver) => driver.settle(drivers, readyTimeoutMs, signal)));
    } catch (error) {
      // The route was tried with another subnet. A VPN or a firewall may block only that of the Compose file.
      if (error instanceof UsageError) await reachLabelled(docker, { image, label: `${clusterLabel}=${name}` }, signal);
      throw error;
    }
    await recordImages(place.directory, drivers);
    const spare = new SpareAddresses();
    const silence: NodeNetworks['silence'] = (node) => filteredSilence(links, node, false);
    const move: NodeNetworks['move'] = async (node) => {
      const network = networks.find((one) => one.node === node) as NodeNetwork;
      const moved = await moveContainer(docker, network.container, spare);
      network.expect(moved.addresses);
      await links.open(); // so that a partition holds from its first packet
      return moved;
    };
    const packets = this.#relayed;
    const relayed = { packets, badLinks: packets?.badLinks ?? null, gate: packets?.gate };
    const sideServices = [...containers].flatMap(([service, id]) =>
      system.nodes.includes(service)
        ? []
        : sideContainer(service, docker.getContainer(id), { files: folders.filesOf(service), secrets }),
    );
    return { drivers, sideServices, links, outside, networks: { silence, ...(!isAttached && { move }) }, ...relayed };
  }

  async blockedAttempts(): Promise<readonly SeenAttempt[]> {
    const { engine, source, name, system } = this.#parts;
    if ('containers' in source || system.container?.reachesOutside === true) return [];
    const { docker } = engine;
    const services = [...(await this.#services())].map(([service, container]) => ({
      service,
      container,
      log: () => containerOutput(docker.getContainer(container), { tail: searchedLines }),
      dialled: async () =>
        (await Promise.all(this.#networks.flatMap((one) => (one.node === service ? one.unanswered() : [])))).flat(),
    }));
    return attemptsInCluster(services, { docker, name, secrets: system.secrets });
  }

  async remove(): Promise<void> {
    const { engine, name, place, releaseImages } = this.#parts;
    this.#removed.abort();
    await this.#outside?.halt();
    this.#relayed?.[Symbol.dispose]();
    return removeCluster(engine.docker, name, async () => {
      for (const { joined } of this.#joined.splice(0)) await joined[Symbol.asyncDispose]();
      await removeDisks(place.directory);
      await releaseImages();
    });
  }

  /** Null: the run has closed the networks itself, or they may be open. */
  async #attachedDials(nodes: readonly NodeNetwork[]): Promise<AttachedDials | null> {
    const { engine, source, system, name, holderImage: image, packetFilter, labels } = this.#parts;
    if (!('containers' in source) || system.container?.reachesOutside === true) return null;
    const { docker } = engine;
    const shared = { docker, image, packetFilter, labels, all: () => nodes };
    const sideNetwork = (node: string, id: string): NodeNetwork =>
      new NodeNetwork({ ...shared, node, container: docker.getContainer(id), name: `${name}-${id.slice(0, 12)}` });
    return AttachedDials.open({ engine, label: source.containers, nodes, sideNetwork });
  }

  /** Each start of a container gives it a new network, which needs a new tunnel. */
  #tunnels(networks: readonly NodeNetwork[]): (network: NodeNetwork) => ExternalNodeParts['tunnel'] {
    const { engine, name, labels, place, tunnelImage: image } = this.#parts;
    if (image === null) return () => null;
    const relayed = new RelayedLinks(networks, place);
    this.#relayed = relayed;
    const ownerOf = (node: string): string => networks.find((one) => one.node === node)?.container.id ?? '';
    const start = tunnelContainers(ownerOf, { docker: engine.docker, image, name, labels });
    return (network) => ({
      join: async () => {
        const [shared] = [...network.addresses].find(([, address]) => address === network.address) ?? [];
        if (shared !== undefined) await relayed.join(network, await this.#addressIn(shared), start);
      },
      leave: () => relayed.leave(network),
    });
  }

  /** The address of this process in a network of the engine. */
  async #addressIn(network: string): Promise<string> {
    const own = this.#joined.find((one) => one.network === network)?.joined.address;
    if (own !== undefined) return own;
    const { IPAM } = await this.#parts.engine.docker.getNetwork(network).inspect();
    const { Gateway, Subnet = '' } = IPAM?.Config?.find((pool) => pool.Subnet?.includes('.')) ?? {};
    return Gateway ?? addressText(hostRange(Subnet).first);
  }

  /** The id of each node's container. */
  async #containers(
    signal: AbortSignal,
    assertions: AssertionFolders,
    folders: NodeFolders,
  ): Promise<ReadonlyMap<string, string>> {
    const { engine, source, name, labels, holderImage: toolImage, packetFilter, place, announce } = this.#parts;
    const { docker, variables } = engine;
    if ('containers' in source) return containersLabelled(docker, source);
    const run = { runId: place.runId, directory: place.directory };
    const { secrets = {}, nodes, look, container } = this.#parts.system;
    const store = dirname(dirname(run.directory)); // a run is stored in STORE/PRESET/RUN
    const { project, volumes } = await startProject({
      docker,
      variables,
      source,
      fileVariables: container?.variables?.first ?? {},
      reachesOutside: container?.reachesOutside === true,
      tested: look?.services ?? nodes,
      nodes: nodes.map((node) => ({
        node,
        data: container?.data?.(node) ?? [],
        diskDirectory: place.hasOwnDisks === true ? folders.directoryOf(node) : null,
      })),
      secrets,
      name,
      labels,
      assertions,
      toolImage,
      packetFilter,
      run,
      built: place.built,
      store,
      announce,
      signal,
    });
    const [composed, built] = [new Map<string, ComposedNode>(), new Set<string>()];
    for (const [node, own] of volumes) {
      const all = container?.variables?.possible(node) ?? [];
      const variants = await containerVariants(engine, source, { node, all, built, secrets, store, signal });
      composed.set(node, { project, volumes: own, variants });
    }
    this.#composed = composed;
    return this.#services();
  }

  /** The id of the container of each service in the project. */
  async #services(): Promise<ReadonlyMap<string, string>> {
    const label = [`${clusterLabel}=${this.#parts.name}`, serviceLabel];
    const listed = await this.#parts.engine.docker.listContainers({ all: true, filters: { label } });
    return new Map(listed.map(({ Id, Labels }) => [Labels[serviceLabel] ?? '', Id]));
  }
}

/** The links between externally defined containers. A stopped container has no network, so its links cannot be dialled. */
class ExternalLinks extends LinkFilter {
  readonly #restarting: readonly string[];

  constructor(
    networks: readonly NodeNetwork[],
    {
      restarting,
      isRelayed,
      onlyTo,
    }: Readonly<{ restarting: readonly string[]; isRelayed: boolean; onlyTo: readonly string[] | null }>,
  ) {
    super(networks, { ports: null, onlyTo, dials: 'drop', ...(isRelayed && { tunnelPort }) });
    this.#restarting = restarting;
  }

  /** Nothing passes on a link of a stopped container. Its rules are restored when it starts. */
  override async observe(links: readonly CutLink[]): Promise<readonly LinkObservation[]> {
    const runs = (end: string): boolean => end === clientsSender || this.holderOf(end).address !== '';
    const dialled = links.filter(({ from, to }) => runs(from) && runs(to));
    const seen = await super.observe(dialled);
    return links.map((link) => {
      const state = seen[dialled.indexOf(link)];
      // A node that restarts by itself loses its network at any time. The next one has only the cuts that are in force.
      const isPassing = [link.from, link.to].some((end) => this.#restarting.includes(end)) && !this.isCut(link);
      return isPassing && state !== 'cut' ? 'passes' : (state ?? 'cut');
    });
  }
}
