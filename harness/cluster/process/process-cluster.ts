import { OperatingError, sum } from '#foundation';
import type { RunContext } from '#interfaces';
import { HeldMessages } from '#nemesis';
import type { AssertionFolders, ClusterDriver, ClusterResources } from '../drivers.ts';
import { ClockAgent } from '../injectors/clock/clock-agent.ts';
import { clockChanges } from '../injectors/clock/patched-clocks.ts';
import { removeDisks } from '../injectors/disk/node-disk.ts';
import { linkDelays } from '../injectors/links/link-delays.ts';
import { linkQuality, linkSteering } from '../injectors/links/link-steering.ts';
import { ProxyNetwork } from '../injectors/links/proxy-network.ts';
import { OwnedProcesses } from '../left-overs/owned-processes.ts';
import type { NodeFolders } from '../node-folders.ts';
import { ConnectionSenders } from './connection-senders.ts';
import { LostDatagrams, type ProxiedPort } from './lost-datagrams.ts';
import { NamedPort } from './named-port.ts';
import { ProcessDials } from './process-dials.ts';
import { ProcessDriver, type ProcessDriverParts } from './process-driver.ts';
import { socketLookup } from './socket-lookup.ts';
import { watchedLinks } from './watched-links.ts';

export type ProcessClusterParts = Pick<ProcessDriverParts, 'system' | 'setup' | 'interposition'> &
  Readonly<{ place: RunContext }>;

/** Nodes as child processes on loopback, connected through proxies. */
export class ProcessCluster implements ClusterDriver {
  readonly keepsDataHere = true;
  readonly #parts: ProcessClusterParts;
  readonly #owned: OwnedProcesses;
  #network: ProxyNetwork | null = null;
  readonly #namedPorts = new Map<string, NamedPort>();
  #clockAgent: ClockAgent | null = null;
  #drivers: readonly ProcessDriver[] = [];
  /** Ends the nodes if the controller exits without closing the cluster. A killed controller cannot do that. */
  readonly #killAll = (): void => {
    for (const driver of this.#drivers) driver.signal('SIGKILL');
  };

  constructor(parts: ProcessClusterParts) {
    this.#parts = parts;
    this.#owned = new OwnedProcesses(parts.place.directory, parts.place.runId);
  }

  async create(_signal: AbortSignal, _assertions: AssertionFolders, folders: NodeFolders): Promise<ClusterResources> {
    const { system, setup, place } = this.#parts;
    const steering = linkSteering(system, place);
    const quality = linkQuality(system, place);
    const { nodes } = system;
    const delays = linkDelays(nodes, place);
    const networks = new Map<string, ProxyNetwork>();
    const resetConnections = (node: string): void => networks.forEach((each) => each.resetConnections(node));
    const gate = place.hasScenes === true ? new HeldMessages(resetConnections) : undefined;
    const network = await ProxyNetwork.open(nodes, { steering, quality, delays, gate });
    this.#network = network;
    for (const name of setup.portNames ?? []) {
      const senders = new ConnectionSenders(() => this.#drivers, await socketLookup());
      const port = new NamedPort({
        nodes,
        network: await ProxyNetwork.open(nodes, { delays, gate, redials: true }),
        senderOf: (socket) => senders.senderOf(socket),
      });
      this.#namedPorts.set(name, port);
      await port.listen();
    }
    const changes = clockChanges(place);
    if (system.hidesClocks === true && changes.length > 0) this.#clockAgent = ClockAgent.inThread(changes);
    const router = setup.router?.({ directory: place.directory });
    const shared = {
      router,
      ...this.#parts,
      clockAgent: this.#clockAgent,
      network,
      namedPorts: this.#namedPorts,
      owned: this.#owned,
      folders,
    };
    const drivers = system.nodes.map(
      (node) => new ProcessDriver({ ...shared, node, hasDisk: place.hasOwnDisks === true }),
    );
    this.#drivers = drivers;
    process.on('exit', this.#killAll);
    const outside = setup.reachesOutside === true ? null : new ProcessDials(drivers);
    if (router !== undefined) return { drivers, links: router, router, gate: router.gate, outside };
    networks.set('', network);
    for (const [name, port] of this.#namedPorts) networks.set(name, port.network);
    const links = system.records === undefined ? watchedLinks(networks, drivers) : network;
    const dials: ClusterResources['dials'] = () =>
      network.linksOfNodes.map((link) => ({
        ...link,
        count: sum(Array.from(networks.values(), (each) => each.proxy(link).dials)),
      }));
    const proxied = Array.from(networks, ([name, each]): ProxiedPort => {
      const named = this.#namedPorts.get(name);
      const proxies = each.linksOfNodes.map((link) => each.proxy(link));
      return {
        placeholder: named === undefined ? '{port}' : `{port:${name}}`,
        ports:
          named === undefined
            ? proxies.map(({ address }) => address.port)
            : nodes.map((node) => named.advertisedPort(node)),
        hasDials: () => proxies.some((proxy) => proxy.dials > 0),
      };
    });
    const resources = { drivers, links, badLinks: quality?.links ?? null, proxies: network, dials, steering, gate };
    const mayUseUdp = system.records === undefined && nodes.length > 1;
    return { ...resources, outside, ...(mayUseUdp && { watchDatagrams: () => new LostDatagrams(proxied) }) };
  }

  /** @throws OperatingError NODE_NOT_STOPPED when a process outlives SIGKILL. It stays recorded for `clean`. */
  async remove(): Promise<void> {
    const { hasOwnDisks, directory } = this.#parts.place;
    await this.#clockAgent?.[Symbol.asyncDispose]();
    await this.#network?.[Symbol.asyncDispose]();
    for (const port of this.#namedPorts.values()) await port[Symbol.asyncDispose]();
    if (hasOwnDisks === true) await removeDisks(directory);
    process.removeListener('exit', this.#killAll);
    const survivors = this.#drivers.filter(({ living }) => living !== null).map(({ node }) => node);
    if (survivors.length > 0) {
      throw new OperatingError(
        'NODE_NOT_STOPPED',
        `${survivors.join(', ')} survived SIGKILL. Run "ballotproof clean".`,
      );
    }
    this.#owned[Symbol.dispose]();
  }
}
