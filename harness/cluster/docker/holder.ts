import type Docker from 'dockerode';
import type { Address, NodePorts } from '#interfaces';
import { forwardPort } from './controller/forward-port.ts';
import { agentLines, agentStream, FilterAgent, filterAgentOptions } from './filter-agent.ts';
import { filterRights } from './filter-rights.ts';
import type { PacketFilter } from './holder/protocol.ts';
import type { FilteredNetwork } from './link-filter.ts';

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
  /** The client and the administration port are published on 127.0.0.1. Null: the node is reached at its own address and name. */
  ports: NodePorts | null;
  /** The address of the name server of a closed network. */
  nameServer?: string | undefined;
  /** Whether the controller is in a container on `network`, where it cannot reach published ports. */
  hasControllerJoined?: boolean;
}>;

/** Ports on 127.0.0.1 for the node's client and administration ports. */
type PublishedPorts = Readonly<{ client: number; admin: number }>;

/**
 * The container that owns the network of one node: its address, its published ports and its packet filter. They stay the same when
 * the node restarts. Only the holder may change the filter. Its agent reads requests from its standard input.
 */
export class Holder extends FilterAgent implements FilteredNetwork {
  readonly address: string;
  /** The id of its container. */
  readonly id: string;
  #ports: PublishedPorts | null = null;

  private constructor({ docker, node, address }: HolderParts, id: string, stream: NodeJS.ReadWriteStream) {
    super(node, agentLines(docker, stream));
    this.address = address;
    this.id = id;
  }

  /** Starts a holder. Its node can be started afterwards. */
  static async start(parts: HolderParts): Promise<Holder> {
    const container = await parts.docker.createContainer(holderOptions(parts));
    const stream = await agentStream(container);
    const holder = new Holder(parts, container.id, stream);
    await container.start();
    if (parts.ports !== null && parts.hasControllerJoined === true) {
      const ended = new AbortController();
      stream.on('close', () => ended.abort());
      const forward = (port: number): Promise<number> => forwardPort({ host: parts.address, port }, ended.signal);
      holder.#ports = { client: await forward(parts.ports.client), admin: await forward(parts.ports.admin) };
    } else if (parts.ports !== null) {
      const { NetworkSettings } = await container.inspect();
      const published = (port: number): number => Number(NetworkSettings.Ports[`${port}/tcp`]?.[0]?.HostPort);
      holder.#ports = { client: published(parts.ports.client), admin: published(parts.ports.admin) };
    }
    return holder;
  }

  /** The node's address for the controller and its clients. Port 0: only the system knows it. */
  get clientAddress(): Address {
    return this.#ports === null ? { host: this.address, port: 0 } : { host: '127.0.0.1', port: this.#ports.client };
  }

  get adminPort(): number | null {
    return this.#ports?.admin ?? null;
  }

  /** All its packets come from its address. */
  get sources(): readonly string[] {
    return [this.address];
  }
}

function holderOptions(parts: HolderParts): Docker.ContainerCreateOptions {
  const { node, name, image, network, address, labels, packetFilter, hosts, ports, nameServer } = parts;
  const published = ports === null ? [] : [`${ports.client}/tcp`, `${ports.admin}/tcp`];
  return {
    name,
    ...(ports === null && { Hostname: node }),
    Image: image,
    Labels: { ...labels },
    ...filterAgentOptions(packetFilter),
    ExposedPorts: Object.fromEntries(published.map((port) => [port, {}])),
    HostConfig: {
      NetworkMode: network,
      ...(nameServer !== undefined && { Dns: [nameServer] }),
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
