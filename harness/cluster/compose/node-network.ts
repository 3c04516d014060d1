import type Docker from 'dockerode';
import type { ContainerInspectInfo } from 'dockerode';
import { OperatingError, UsageError } from '#foundation';
import type { Address, ClusterNode, Contacts } from '#interfaces';
import { containerState } from '../docker/container-life.ts';
import { agentLines, agentStream, FilterAgent, filterAgentOptions } from '../docker/filter-agent.ts';
import { filterRights } from '../docker/filter-rights.ts';
import type { DialOutcome, PacketFilter } from '../docker/holder/protocol.ts';
import type { FilteredNetwork } from '../docker/link-filter.ts';
import { removeContainer } from '../docker/remove-cluster.ts';
import { type LinkCounters, ruleNames } from '../docker/rule-set.ts';
import { runInContainer } from '../docker/run-in-container.ts';
import { hostNames } from './host-names.ts';
import { containerPorts, publishedPorts } from './ports.ts';

export type NodeNetworkParts = Readonly<{
  docker: Docker;
  node: string;
  container: Docker.Container;
  /** The name prefix of the helper containers. */
  name: string;
  image: string;
  packetFilter: PacketFilter;
  labels: Readonly<Record<string, string>>;
  /** The networks of all nodes, including this one. */
  all(): readonly NodeNetwork[];
}>;

/** The ports and names of a node. */
export type NodeNames = Required<Pick<ClusterNode, 'ports' | 'aliases' | 'published'>>;

/**
 * The network of an externally defined container. Each container start creates a new network, with no rules and possibly
 * another address. A helper container joins it and sets the rules, so that the container needs no extra tools.
 */
export class NodeNetwork implements FilteredNetwork {
  readonly node: string;
  /** A fault may replace it while it is stopped. */
  container: Docker.Container;
  readonly #parts: NodeNetworkParts;
  #address = '';
  #sources: readonly string[] = [];
  #names: NodeNames = { ports: [], aliases: [], published: {} };
  /** The container when it was last inspected. */
  #inspected: ContainerInspectInfo | null = null;
  /** The index in `sources` of the address that clients use. */
  #clientIndex = 0;
  #rules = '';
  #agent: FilterAgent | null = null;
  #helper: Docker.Container | null = null;
  #helpersCount = 0;

  constructor(parts: NodeNetworkParts) {
    this.#parts = parts;
    this.node = parts.node;
    this.container = parts.container;
  }

  /** The address in the network that has the most nodes. Empty while the container does not run. */
  get address(): string {
    return this.#address;
  }

  /** The last known addresses, also while the container does not run. */
  get sources(): readonly string[] {
    return this.#sources;
  }

  get addresses(): ReadonlyMap<string, string> {
    const networks = this.#address === '' ? [] : Object.entries(this.#inspected?.NetworkSettings.Networks ?? {});
    return new Map(networks.flatMap(([name, { IPAddress }]) => (IPAddress === '' ? [] : [[name, IPAddress] as const])));
  }

  get names(): NodeNames {
    return this.#names;
  }

  get clientAddress(): Address {
    const host = this.#address === '' ? '' : (this.#sources[this.#clientIndex] ?? this.#address);
    return { host, port: this.#names.ports[0] ?? 0 };
  }

  /** Sends clients to the address in the next network. A node may serve them in only one of its networks. */
  tryNextAddress(): void {
    this.#clientIndex = (this.#clientIndex + 1) % Math.max(1, this.#sources.length);
  }

  /**
   * Reads the addresses of the container, and returns its state. A stopped container has no addresses.
   * @throws UsageError when it has no address, or one that partitions would not cut
   */
  async locate(): Promise<ContainerInspectInfo['State'] & Readonly<{ restartCount: number }>> {
    const inspected = await this.container.inspect();
    this.#inspected = inspected;
    const { State } = inspected;
    const { addresses, objection } = addressesOf(Object.values(inspected.NetworkSettings.Networks));
    if (!State.Running || State.Restarting) this.left();
    else if (objection !== null) throw new UsageError(`${this.node} cannot be a node: ${objection}.`);
    else {
      const peers = this.#parts.all().flatMap((network) => network.#inspected ?? []);
      this.#names = {
        ports: containerPorts(inspected),
        aliases: hostNames(inspected, peers),
        published: publishedPorts(inspected.Config.Labels, inspected.NetworkSettings.Ports ?? {}),
      };
      this.#sources = addresses;
      this.#address = sharedAddress(inspected, peers);
    }
    return { ...State, restartCount: inspected.RestartCount };
  }

  /** The container has ended, and its address may belong to another one soon. */
  left(): void {
    this.#address = '';
  }

  /** The stopped container will start with these addresses. */
  expect(addresses: readonly string[]): void {
    this.#sources = addresses;
  }

  /** Joins the network of the running container and restores the rules. */
  async join(): Promise<void> {
    await this.locate();
    const before = this.#helper;
    const agent = await this.#startAgent();
    if (before === null && / ?-A /.test(await agent.savedRules())) {
      throw new UsageError(`${this.node} cannot be a node: it has its own packet filter rules.`);
    }
    this.#agent = agent;
    if (this.#rules !== '') await agent.setRules(this.#rules);
    if (before !== null) await removeContainer(this.#parts.docker, before.id);
  }

  /** Joins the network of a container that is no node, only to read it. A container that has ended meanwhile has none. */
  async visit(): Promise<void> {
    this.#agent = await this.#startAgent().catch(async (error: unknown) => {
      const state = await containerState(this.container);
      if (state?.Running === true && !state.Restarting) throw error;
      return null;
    });
  }

  /** The addresses under which an engine in a virtual machine offers the machine of the user. */
  async hostOfEngine(): Promise<readonly string[]> {
    await this.join();
    const script = 'getent ahostsv4 host.docker.internal || true';
    return (this.#helper === null ? '' : await runInContainer(this.#helper, script, {})).match(/^[\d.]+/gm) ?? [];
  }

  /** @throws OperatingError RULES_LOST when the rules are not in force */
  async prove(): Promise<void> {
    const saved = ruleNames((await this.#agent?.savedRules()) ?? '');
    const missing = ruleNames(this.#rules).filter((name) => !saved.includes(name));
    if (missing.length === 0) return;
    throw new OperatingError('RULES_LOST', `the packet filter of ${this.node} lacks the rules ${missing.join(', ')}.`);
  }

  async setRules(ruleSet: string): Promise<void> {
    this.#rules = ruleSet;
    await this.#ask((agent) => agent.setRules(ruleSet));
  }

  async counters(): Promise<ReadonlyMap<string, LinkCounters>> {
    return (await this.#ask((agent) => agent.counters())) ?? new Map<string, LinkCounters>();
  }

  async listeningPorts(): Promise<readonly number[]> {
    return (await this.#ask((agent) => agent.listeningPorts())) ?? [];
  }

  async connectedPeers(): Promise<readonly string[]> {
    return (await this.#ask((agent) => agent.connectedPeers())) ?? [];
  }

  async unanswered(): Promise<readonly string[]> {
    return (await this.#ask((agent) => agent.unanswered())) ?? [];
  }

  /** The kernel's tables of TCP sockets. */
  async sockets(): Promise<string> {
    return (await this.#ask((agent) => agent.ask({ kind: 'sockets' }))) ?? '';
  }

  /** It has addresses in place of names. */
  async contacts(): Promise<Contacts> {
    const text = await this.#ask((agent) => agent.ask({ kind: 'contacts' }));
    return text === undefined ? { callers: [], callees: [] } : (JSON.parse(text) as Contacts);
  }

  async dial(host: string, port: number, timeoutMs: number, localPort?: number): Promise<DialOutcome> {
    return (await this.#ask((agent) => agent.dial(host, port, timeoutMs, localPort))) ?? 'silent';
  }

  async #startAgent(): Promise<FilterAgent> {
    const { docker, name, image, packetFilter, labels } = this.#parts;
    this.#helpersCount += 1;
    const helper = await docker.createContainer({
      name: `${name}-${this.node}-filter-${this.#helpersCount}`,
      Image: image,
      Labels: { ...labels },
      ...filterAgentOptions(packetFilter),
      HostConfig: { NetworkMode: `container:${this.container.id}`, ...filterRights },
    });
    const agent = new FilterAgent(this.node, agentLines(docker, await agentStream(helper)));
    await helper.start().catch(async (error: unknown) => {
      await removeContainer(docker, helper.id);
      throw error;
    });
    this.#helper = helper;
    return agent;
  }

  /** A restart may replace the agent before it answers. Then the new one is asked. */
  async #ask<Answer>(question: (agent: FilterAgent) => Promise<Answer>): Promise<Answer | undefined> {
    const agent = this.#agent;
    if (agent === null) return undefined;
    return question(agent).catch((error: unknown) => {
      if (agent === this.#agent) throw error;
      return this.#ask(question);
    });
  }
}

function sharedAddress({ NetworkSettings }: ContainerInspectInfo, peers: readonly ContainerInspectInfo[]): string {
  const count = (network: string): number => peers.filter((peer) => network in peer.NetworkSettings.Networks).length;
  const networks = Object.entries(NetworkSettings.Networks).filter(([, { IPAddress }]) => IPAddress !== '');
  return networks.toSorted(([one], [other]) => count(other) - count(one))[0]?.[1].IPAddress ?? '';
}

type AttachedNetwork = Readonly<{ IPAddress: string; GlobalIPv6Address?: string }>;

/** The addresses of a container, and the reason if they are unusable. A driver without an address would connect to localhost. */
export function addressesOf(
  networks: readonly AttachedNetwork[],
): Readonly<{ addresses: readonly string[]; objection: string | null }> {
  const addresses = networks.map(({ IPAddress }) => IPAddress).filter((address) => address !== '');
  const ipv6 = networks.find(({ GlobalIPv6Address = '' }) => GlobalIPv6Address !== '')?.GlobalIPv6Address;
  if (addresses.length === 0) return { addresses, objection: 'its container does not have its own address' };
  if (ipv6 === undefined) return { addresses, objection: null };
  return { addresses, objection: `partitions would not cut its IPv6 address ${ipv6}` };
}
