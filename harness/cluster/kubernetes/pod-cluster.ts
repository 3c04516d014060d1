import { createHash, randomBytes } from 'node:crypto';
import { isIPv4 } from 'node:net';
import { allOrFirstFailure, NodeLost, OperatingError, UsageError } from '#foundation';
import type { ClusterNode, ContainerSetup, RunContext, System } from '#interfaces';
import { controlPort } from '../docker/holder/pod-protocol.ts';
import { LinkFilter } from '../docker/link-filter.ts';
import { openProxiedLinks, reachProxiedLinks } from '../docker/proxied-links.ts';
import { recordImages, recordVersions } from '../docker/record-images.ts';
import { tunnelPort } from '../docker/relay/packet-relay.ts';
import { needsRelay, RelayedLinks } from '../docker/relay/relayed-links.ts';
import { RoutedLinks } from '../docker/routed-links.ts';
import type { AssertionFolders, ClusterDriver, ClusterResources } from '../drivers.ts';
import { eachImage, imageSources } from '../images/each-image.ts';
import { clockChanges } from '../injectors/clock/patched-clocks.ts';
import { linkDelays, noDelays } from '../injectors/links/link-delays.ts';
import { linkQuality, linkSteering } from '../injectors/links/link-steering.ts';
import type { ProxyNetwork } from '../injectors/links/proxy-network.ts';
import type { NodeFolders } from '../node-folders.ts';
import { NodeContainer, type NodeContainerSpec, nodeContainerSpec } from './node-container.ts';
import { hostsFile, sharedFile } from './node-pod.ts';
import type { NodeWish, PodApi, RunningPod } from './pod-api.ts';
import { PodDriver } from './pod-driver.ts';
import { PodHolder } from './pod-holder.ts';
import { changesMembers, holderCapabilities } from './pod-needs.ts';
import { tunnelsIn } from './pod-tunnels.ts';

export type PodClusterParts = Readonly<{
  api: PodApi;
  system: System;
  setup: ContainerSetup;
  place: RunContext;
}>;

type PlannedPod = Readonly<{
  node: string;
  wish: NodeWish;
  token: string;
  first: NodeContainerSpec;
  upgraded: NodeContainerSpec | null;
}>;

/** Nodes in pods, one for each. The loss of one closes the connections to all, so that nothing waits for a node any longer. */
export class PodCluster implements ClusterDriver {
  readonly #parts: PodClusterParts;
  readonly #name = randomBytes(3).toString('hex');
  readonly #lost = new AbortController();
  readonly #closed = new AbortController();
  #podNames: readonly string[] = [];
  #proxies: ProxyNetwork | null = null;
  #relayed: RelayedLinks | null = null;

  constructor(parts: PodClusterParts) {
    this.#parts = parts;
  }

  /** As in `Cluster`. */
  get lost(): AbortSignal {
    return this.#lost.signal;
  }

  async create(signal: AbortSignal, _assertions: AssertionFolders, folders: NodeFolders): Promise<ClusterResources> {
    const { system, setup, place } = this.#parts;
    const planned = await this.#plan();
    signal.throwIfAborted();
    const pods = await this.#createPods(planned.map(({ wish }) => wish));
    const holders = await allOrFirstFailure(planned.map((one, index) => this.#connect(one, pods[index], signal)));
    const addresses = Object.fromEntries(holders.map(({ node, address }) => [node, address]));
    const { ports = null, startsFirstAlone } = setup;
    const steering = linkSteering(system, place);
    const quality = ports === null ? null : linkQuality(system, place);
    const delays = linkDelays(system.nodes, place);
    const gateway = holders[0]?.gateway ?? '';
    if (ports !== null && (steering !== null || quality !== null || delays !== noDelays))
      this.#proxies = await openProxiedLinks(addresses, { gateway, ports, steering, quality, delays });
    if (needsRelay(system, place)) this.#relayed = new RelayedLinks(holders, place);
    const proxies = this.#proxies;
    const packets = this.#relayed;
    const drivers = await allOrFirstFailure(
      holders.flatMap((holder) =>
        planned.filter(({ node }) => node === holder.node).map((one) => this.#driver(one, holder, addresses, folders)),
      ),
    );
    await recordImages(place.directory, drivers);
    await recordVersions(drivers, setup);
    await packets?.open(gateway, tunnelsIn(holders), signal);
    if (proxies !== null) await allOrFirstFailure(holders.map((holder) => reachProxiedLinks(holder, proxies)));
    const filter = new LinkFilter(holders, { ports, controlPort, ...(packets !== null && { tunnelPort }) });
    if (holderCapabilities(place).includes('NET_ADMIN')) await filter.open();
    const links = proxies === null ? filter : new RoutedLinks({ betweenNodes: proxies, fromClients: filter });
    const badLinks = quality?.links ?? packets?.badLinks ?? null;
    const hosts = Object.fromEntries(system.nodes.map((node, index) => [node, pods[index]?.host ?? '']));
    return { drivers, links, badLinks, packets, proxies, steering, startsFirstAlone, hosts, lost: this.lost };
  }

  async remove(): Promise<void> {
    this.#closed.abort();
    this.#relayed?.[Symbol.dispose]();
    await this.#proxies?.[Symbol.asyncDispose]();
    await this.#parts.api.remove(this.#podNames);
  }

  async #plan(): Promise<readonly PlannedPod[]> {
    const { api, system, setup, place } = this.#parts;
    const images = await eachImage(system, imageSources(setup), (source) => api.image(source));
    const upgradeImages = await eachImage(system, system.upgrade?.images, (source) => api.image(source));
    const pods = system.nodes.map(async (node): Promise<PlannedPod> => {
      const image = images.get(node) ?? (await api.image('ballotproof'));
      const upgradeImage = upgradeImages.get(node) ?? null;
      // The paths of the files have to be known before the pod has an address.
      const files = Object.keys(setup.files(this.#placeOf(node, '0.0.0.0')));
      const wishes = { files, isConfined: setup.isConfined === true };
      const first = nodeContainerSpec('node', image, wishes);
      const upgraded = upgradeImage && nodeContainerSpec('upgraded', upgradeImage, wishes);
      const token = randomBytes(32).toString('hex');
      const wish: NodeWish = {
        ...wishes,
        cluster: this.#name,
        node,
        tokenHash: createHash('sha256').update(token).digest('hex'),
        image: imageSources(setup)[node] ?? 'ballotproof',
        upgrade: system.upgrade?.images?.[node] ?? null,
        capabilities: holderCapabilities(place),
        hasTunnel: needsRelay(system, place),
        reachesOutside: setup.reachesOutside === true,
      };
      return { node, wish, token, first, upgraded };
    });
    return Promise.all(pods);
  }

  async #createPods(wishes: readonly NodeWish[]): Promise<readonly RunningPod[]> {
    this.#podNames = wishes.map(({ cluster, node }) => `${cluster}-${node}`);
    return this.#parts.api.create(wishes).catch((error: unknown) => {
      const isLost = error instanceof OperatingError && error.code === 'POD_LOST';
      throw isLost ? new NodeLost(error.message.replace(/\.$/, '')) : error;
    });
  }

  async #connect({ node, token }: PlannedPod, pod: RunningPod | undefined, signal: AbortSignal): Promise<PodHolder> {
    if (pod === undefined || !isIPv4(pod.address))
      throw new UsageError(`the pod of ${node} has no IPv4 address, which Ballotproof needs. Use another cluster.`);
    const onLoss = (loss: NodeLost): void => {
      this.#lost.abort(loss);
      this.#closed.abort();
    };
    const ports = this.#parts.setup.ports ?? null;
    const parts = { node, pod, token, ports, closed: this.#closed.signal, onLoss };
    return PodHolder.connect(parts, AbortSignal.any([signal, this.lost]));
  }

  async #driver(
    planned: PlannedPod,
    holder: PodHolder,
    addresses: Readonly<Record<string, string>>,
    folders: NodeFolders,
  ): Promise<PodDriver> {
    const { system, setup, place } = this.#parts;
    const { node, address } = holder;
    const { secrets = {} } = system;
    const hosts = Object.entries(addresses).map(([name, at]) => `${at}\t${name}\n`);
    await holder.write(sharedFile(hostsFile), `127.0.0.1\tlocalhost\n::1\tlocalhost ip6-localhost\n${hosts.join('')}`);
    const parts = { holder, data: setup.data?.(node) ?? [], secrets };
    const first = new NodeContainer(planned.first, parts);
    const upgraded = planned.upgraded && new NodeContainer(planned.upgraded, parts);
    await first.createData();
    if (changesMembers(place)) for (const container of [first, upgraded]) await container?.keepFirstData();
    const hasShell = (await first.obstacleTo('/bin/sh', {})) === null;
    const port = setup.ports?.peer;
    const direct = Object.entries(addresses).flatMap(([peer, host]) =>
      peer === node || port === undefined ? [] : [[peer, { host, port }] as const],
    );
    return new PodDriver({
      holder,
      system,
      setup,
      secrets,
      first,
      upgraded,
      place: { ...this.#placeOf(node, address), hasShell },
      peers: this.#proxies?.peersOf(node) ?? Object.fromEntries(direct),
      files: folders.filesOf(node),
      clockChanges: clockChanges(place),
    });
  }

  #placeOf(name: string, address: string): ClusterNode {
    const { nodes: all } = this.#parts.system;
    return { name, index: all.indexOf(name), address, all };
  }
}
