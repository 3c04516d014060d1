import type Docker from 'dockerode';
import type { Address } from '#ports';
import { FilterAgent, filterAgentOptions } from './filter-agent.ts';
import type { DialOutcome, PacketFilter } from './holder/protocol.ts';
import type { FilteredNetwork } from './link-filter.ts';
import { nodePorts } from './node-ports.ts';
import { filterRights } from './packet-filter.ts';
import type { LinkCounters } from './rule-set.ts';

export type HolderParts = Readonly<{
  docker: Docker;
  node: string;
  name: string;
  image: string;
  network: string;
  address: string;
  labels: Readonly<Record<string, string>>;
  packetFilter: PacketFilter;
  /** The address of each node, so that names resolve before their node starts. */
  hosts: Readonly<Record<string, string>>;
  /** Whether the client and the administration port are reachable on 127.0.0.1. Other nodes are reached at their own address. */
  isPublished: boolean;
}>;

/** Ports on 127.0.0.1 for the node's client and administration ports. */
type PublishedPorts = Readonly<{ client: number; admin: number }>;

/**
 * The container that owns the network of one node: its address, its published ports and its packet filter. They stay the same when
 * the node restarts. Only the holder may change the filter. Its agent reads requests from its standard input.
 */
export class Holder implements FilteredNetwork {
  readonly node: string;
  readonly address: string;
  readonly #container: Docker.Container;
  readonly #agent: FilterAgent;
  #ports: PublishedPorts | null = null;

  private constructor({ node, address }: HolderParts, container: Docker.Container, agent: FilterAgent) {
    this.node = node;
    this.address = address;
    this.#container = container;
    this.#agent = agent;
  }

  /** Starts a holder. Its node can be started afterwards. */
  static async start(parts: HolderParts): Promise<Holder> {
    const container = await parts.docker.createContainer(holderOptions(parts));
    const agent = await FilterAgent.attach(parts.docker, container, parts.node);
    const holder = new Holder(parts, container, agent);
    await container.start();
    if (parts.isPublished) {
      const { NetworkSettings } = await container.inspect();
      const published = (port: number): number => Number(NetworkSettings.Ports[`${port}/tcp`]?.[0]?.HostPort);
      holder.#ports = { client: published(nodePorts.client), admin: published(nodePorts.admin) };
    }
    return holder;
  }

  get id(): string {
    return this.#container.id;
  }

  /** The node's address for the controller and its clients. */
  get clientAddress(): Address {
    return this.#ports === null
      ? { host: this.address, port: nodePorts.client }
      : { host: '127.0.0.1', port: this.#ports.client };
  }

  get adminPort(): number | null {
    return this.#ports?.admin ?? null;
  }

  /** All its packets come from its address. */
  get sources(): readonly string[] {
    return [this.address];
  }

  setRules(ruleSet: string): Promise<void> {
    return this.#agent.setRules(ruleSet);
  }

  listeningPorts(): Promise<readonly number[]> {
    return this.#agent.listeningPorts();
  }

  counters(): Promise<ReadonlyMap<string, LinkCounters>> {
    return this.#agent.counters();
  }

  dial(host: string, port: number, timeoutMs: number): Promise<DialOutcome> {
    return this.#agent.dial(host, port, timeoutMs);
  }
}

function holderOptions(parts: HolderParts): Docker.ContainerCreateOptions {
  const { node, name, image, network, address, labels, packetFilter, hosts, isPublished } = parts;
  const published = isPublished ? [`${nodePorts.client}/tcp`, `${nodePorts.admin}/tcp`] : [];
  return {
    name,
    ...(!isPublished && { Hostname: node }),
    Image: image,
    Labels: { ...labels },
    ...filterAgentOptions(packetFilter),
    ExposedPorts: Object.fromEntries(published.map((port) => [port, {}])),
    HostConfig: {
      NetworkMode: network,
      // The engine adds the container's own name. With a second entry, `hostname -i` would print the address twice.
      ExtraHosts: Object.entries(hosts)
        .filter(([host]) => host !== node)
        .map(([host, at]) => `${host}:${at}`),
      PortBindings: Object.fromEntries(published.map((port) => [port, [{ HostIp: '127.0.0.1', HostPort: '' }]])),
      ...filterRights,
    },
    NetworkingConfig: { EndpointsConfig: { [network]: { IPAMConfig: { IPv4Address: address } } } },
  };
}
