import { join } from 'node:path';
import { invariant, OperatingError, SystemClock, UsageError } from '#foundation';
import type {
  Clock,
  Cluster,
  ClusterNode,
  CollectedNode,
  ContainerSetup,
  Endpoint,
  FaultInjector,
  ForeignNodes,
  RunPlace,
  StateDigest,
  StatusReport,
  System,
  UnexpectedExit,
} from '#ports';
import type { Engine } from '../docker/engine.ts';
import type { PacketFilter } from '../docker/holder/protocol.ts';
import { clusterLabel, labelsOf } from '../docker/labels.ts';
import type { LinkFilter } from '../docker/link-filter.ts';
import { reachLabelled } from '../docker/reach-containers.ts';
import { recordImages } from '../docker/record-images.ts';
import { removeLabelled } from '../docker/remove-cluster.ts';
import { visitedLabel } from '../docker/visited-containers.ts';
import { NodeFaultInjector } from '../faults/node-fault-injector.ts';
import { NodeFiles } from '../node-files.ts';
import { withNodeLog } from '../with-node-log.ts';
import { startProject } from './compose-project.ts';
import { FollowingEndpoint } from './following-endpoint.ts';
import { containersLabelled, serviceLabel } from './foreign-containers.ts';
import { ForeignLinks } from './foreign-links.ts';
import { ForeignNode } from './foreign-node.ts';
import { NodeNetwork } from './node-network.ts';

export type ForeignClusterParts = Readonly<{
  engine: Engine;
  /** The image of the helpers that filter packets. */
  holderImage: string;
  packetFilter: PacketFilter;
  /** Unique for each cluster. */
  name: string;
  system: System;
  setup: ContainerSetup;
  source: ForeignNodes;
  place: RunPlace;
  announce(line: string): void;
}>;

const stopTimeoutMs = 5_000;

/** A cluster of externally defined nodes, from a Compose file that is started here or is already running. */
export class ForeignCluster implements Cluster {
  readonly nodes: readonly string[];
  readonly clock: Clock = new SystemClock();
  readonly #parts: ForeignClusterParts;
  readonly #beganAtSeconds = Math.floor(Date.now() / 1000);
  readonly #unexpectedExits: UnexpectedExit[] = [];
  #networks: readonly NodeNetwork[] = [];
  #members: readonly ForeignNode[] = [];
  #faults: FaultInjector | null = null;
  #isRemoved = false;

  constructor(parts: ForeignClusterParts) {
    this.#parts = parts;
    this.nodes = parts.system.nodes;
  }

  get faults(): FaultInjector {
    invariant(this.#faults !== null, 'faults hit a cluster that was started');
    return this.#faults;
  }

  /** Starts the project if there is one, waits until each node is ready, and joins their networks. @throws UsageError */
  async start(signal: AbortSignal): Promise<void> {
    const { setup, system, place } = this.#parts;
    const containers = await this.#containers(signal);
    signal.throwIfAborted();
    const networks = this.nodes.map((node) => this.#network(node, containers));
    this.#networks = networks;
    const links = new ForeignLinks(networks, { hasKnownPorts: false });
    this.#members = networks.map((network) => this.#member(network, links));
    await this.#settle(signal);
    await this.#each((node) => node.begin());
    await recordImages(place.directory, this.#members);
    // A container may have another address after each start.
    const places = (): readonly ClusterNode[] =>
      networks.map(({ node: name, clientAddress, names }, index) => ({
        name,
        index,
        address: clientAddress.host,
        ...names,
        all: this.nodes,
      }));
    this.#faults = new NodeFaultInjector({
      system,
      places,
      nodes: this.#members,
      links,
      readyTimeoutMs: setup.readyTimeoutMs,
      clock: this.clock,
    });
    await withNodeLog(this, () => setup.prepare(places()), { system, signal });
  }

  connect(node: string): Endpoint {
    const member = this.#named(node);
    return new FollowingEndpoint({
      node,
      address: () => member.address,
      connect: (at) => this.#parts.system.connect(at),
      keyPrefix: this.#isVisit ? `${this.#parts.name.slice(-6)}-` : '',
    });
  }

  async status(node: string, timeoutMs: number): Promise<StatusReport | null> {
    const { address } = this.#named(node);
    return address.client.host === '' ? null : this.#parts.system.status(address, timeoutMs);
  }

  async listening(node: string): Promise<Readonly<{ host: string; ports: readonly number[] }>> {
    const { network } = this.#named(node);
    const listening = await network.listeningPorts();
    // Ports from the Compose file come first: clients use the first port if the definition names none.
    const known = network.names.ports.filter((port) => listening.includes(port));
    return { host: network.clientAddress.host, ports: [...new Set([...known, ...listening])] };
  }

  async digest(node: string, timeoutMs: number): Promise<StateDigest | null> {
    const { address } = this.#named(node);
    return address.client.host === '' ? null : ((await this.#parts.system.digest?.(address, timeoutMs)) ?? null);
  }

  async ready(timeoutMs: number, signal: AbortSignal): Promise<void> {
    await Promise.all(this.#members.map((node) => node.ready(timeoutMs, signal)));
  }

  unexpectedExits(): readonly UnexpectedExit[] {
    return this.#unexpectedExits;
  }

  /** Containers that were already running are not stopped. */
  async collect(_signal: AbortSignal): Promise<readonly CollectedNode[]> {
    if (!this.#isVisit) await this.#each((node) => node.stop(stopTimeoutMs));
    await this.#each((node) => node.writeLog());
    return this.#members.map(({ node, files }) => files.collected(node));
  }

  /** @throws OperatingError CLUSTER_NOT_REMOVED when the engine fails. `clean` finds the rest by its labels. */
  async [Symbol.asyncDispose](): Promise<void> {
    if (this.#isRemoved) return;
    const { engine, name } = this.#parts;
    await Promise.all(this.#members.map((node) => node.close()));
    try {
      await removeLabelled(engine.docker, `${clusterLabel}=${name}`);
    } catch (error) {
      throw new OperatingError('CLUSTER_NOT_REMOVED', `${name} could not be removed. Run "ballotproof clean".`, {
        cause: error,
      });
    }
    this.#isRemoved = true;
  }

  /** Whether the nodes were already running, and must keep running afterwards. */
  get #isVisit(): boolean {
    return 'containers' in this.#parts.source;
  }

  async #settle(signal: AbortSignal): Promise<void> {
    const { setup, engine, name, holderImage: image } = this.#parts;
    // A node's names include those that its peers give it, so all containers are inspected before any is asked.
    await Promise.all(this.#networks.map((network) => network.locate()));
    try {
      await this.#each((node) => node.settle(setup.readyTimeoutMs, signal));
    } catch (error) {
      // The route was tried with another subnet. A VPN or a firewall may block only that of the Compose file.
      if (error instanceof UsageError)
        await reachLabelled(engine.docker, { image, label: `${clusterLabel}=${name}` }, signal);
      throw error;
    }
  }

  /** The id of each node's container. */
  async #containers(signal: AbortSignal): Promise<ReadonlyMap<string, string>> {
    const { engine, source, name, holderImage: toolImage, place, announce } = this.#parts;
    const { docker, variables } = engine;
    if ('containers' in source) return containersLabelled(docker, source);
    const run = { runId: place.runId, directory: place.directory };
    const { secrets = {} } = this.#parts.setup;
    await startProject({
      docker,
      variables,
      source,
      secrets,
      name,
      labels: this.#labels,
      toolImage,
      run,
      announce,
      signal,
    });
    const label = [`${clusterLabel}=${name}`, serviceLabel];
    const listed = await docker.listContainers({ all: true, filters: { label } });
    return new Map(listed.map(({ Id, Labels }) => [Labels[serviceLabel] ?? '', Id]));
  }

  #network(node: string, containers: ReadonlyMap<string, string>): NodeNetwork {
    const { engine, name, holderImage: image, packetFilter } = this.#parts;
    const id = containers.get(node);
    invariant(id !== undefined, 'each node has a container', { node });
    const labels = { ...this.#labels, ...(this.#isVisit && { [visitedLabel]: id }) };
    const container = engine.docker.getContainer(id);
    return new NodeNetwork({
      docker: engine.docker,
      node,
      container,
      name,
      image,
      packetFilter,
      labels,
      all: () => this.#networks,
    });
  }

  #member(network: NodeNetwork, links: LinkFilter): ForeignNode {
    const { system, place } = this.#parts;
    return new ForeignNode({
      network,
      system,
      files: new NodeFiles(join(place.directory, 'nodes', network.node)),
      runBeganAtSeconds: this.#beganAtSeconds,
      renewRules: () => links.open(),
      onUnexpectedExit: (end) => void this.#unexpectedExits.push({ ...end, atNs: this.clock.nowNs() }),
    });
  }

  get #labels(): Readonly<Record<string, string>> {
    const { name, place } = this.#parts;
    return labelsOf({ runId: place.runId, runDirectory: place.directory, cluster: name });
  }

  /** Acts on all nodes. Fails only after all actions have ended, so that everything can be removed. */
  async #each(act: (node: ForeignNode) => Promise<void>): Promise<void> {
    const tasks = this.#members.map(act);
    await Promise.allSettled(tasks);
    await Promise.all(tasks);
  }

  #named(name: string): ForeignNode {
    const found = this.#members.find(({ node }) => node === name);
    invariant(found !== undefined, 'a cluster has the requested node', { name });
    return found;
  }
}
