import { invariant, OperatingError, waitUntil } from '#foundation';
import type { Address, CuttableLinks, DialInside, LinkObservation, NodePorts } from '#interfaces';
import { Cuts, clientsSender, type HeldMessages, type Link } from '#nemesis';
import type { LinkQuality } from './bad-connection.ts';
import { type LinkDelays, noDelays } from './link-delays.ts';
import { LinkProxy } from './link-proxy.ts';
import { probeLink } from './probe-link.ts';
import type { LinkSteering } from './steered-link.ts';

export type ProxyNetworkOptions = Readonly<{
  /** The address of this machine on which the links listen (default: 127.0.0.1). */
  host?: string;
  /** Extra delay of each message between nodes (default: none). */
  delays?: LinkDelays;
  /** Holds each message between nodes until it is released; null: messages pass immediately (default). */
  steering?: LinkSteering | null;
  /** Disturbs messages between nodes on bad links; null: no link is ever bad (default). */
  quality?: LinkQuality | null;
  /** Holds the messages between nodes during scenes; absent: the run has none. */
  gate?: HeldMessages | undefined;
  /** As in `LinkProxyOptions`, for the links between nodes. */
  redials?: boolean;
  /** Whether clients have their own links, whose messages are neither held nor delayed (default: true). */
  linksClients?: boolean;
}>;

/** All directed links between nodes, and one from the clients to each node. */
export class ProxyNetwork implements CuttableLinks, AsyncDisposable {
  readonly #proxies: readonly LinkProxy[];
  /** By the node to which they lead. There are about a thousand links between 31 nodes. */
  readonly #inbound: ReadonlyMap<string, readonly LinkProxy[]>;
  readonly #cuts = new Cuts();

  private constructor(proxies: readonly LinkProxy[]) {
    this.#proxies = proxies;
    this.#inbound = Map.groupBy(proxies, ({ link }) => link.to);
  }

  /** Opens all links. They pass nothing until their node listens. */
  static async open(nodes: readonly string[], options: ProxyNetworkOptions = {}): Promise<ProxyNetwork> {
    const { linksClients = true, delays = noDelays, ...between } = options;
    const clientLinks = linksClients ? nodes.map((to) => ({ from: clientsSender, to })) : [];
    const opened = await Promise.allSettled([
      ...linksBetween(nodes).map((link) => LinkProxy.open(link, { ...between, delayMs: delays(link) })),
      ...clientLinks.map((link) => LinkProxy.open(link)),
    ]);
    const network = new ProxyNetwork(opened.flatMap((one) => (one.status === 'fulfilled' ? [one.value] : [])));
    const failure = opened.find((one) => one.status === 'rejected');
    if (failure === undefined) return network;
    await network[Symbol.asyncDispose]();
    throw failure.reason;
  }

  get linksOfNodes(): readonly Link[] {
    return this.#proxies.map(({ link }) => link).filter(({ from }) => from !== clientsSender);
  }

  /** @throws InvariantViolation when there is no such link */
  proxy({ from, to }: Link): LinkProxy {
    const found = this.#inbound.get(to)?.find(({ link }) => link.from === from);
    invariant(found !== undefined, 'a fault names links that exist', { from, to });
    return found;
  }

  /** The address of each peer, as `node` has to use it. */
  peersOf(node: string): Readonly<Record<string, Address>> {
    const outbound = this.#proxies.filter(({ link }) => link.from === node);
    return Object.fromEntries(outbound.map(({ link, address }) => [link.to, address]));
  }

  /** The address of `node` for clients. */
  clientAddress(node: string): Address {
    return this.proxy({ from: clientsSender, to: node }).address;
  }

  /** Connects a client in this process to the address of a node for clients. */
  readonly dialInside: DialInside = (to, listener) => {
    for (const proxy of this.#proxies) {
      const line = proxy.link.from === clientsSender ? proxy.dialInside(to, listener) : null;
      if (line !== null) return line;
    }
    return null;
  };

  /** The ports of all links to `node`. */
  portsTo(node: string): readonly number[] {
    return this.#inbound.get(node)?.map(({ address }) => address.port) ?? [];
  }

  /** Connects all links to `node` with its current ports. */
  retarget(node: string, host: string, { peer, client }: Pick<NodePorts, 'peer' | 'client'>): void {
    for (const proxy of this.#inbound.get(node) ?? []) {
      proxy.retarget({ host, port: proxy.link.from === clientsSender ? client : peer });
    }
  }

  /** Resets new connections to `node`, which has ended. Another program may get its ports. */
  disconnect(node: string): void {
    for (const proxy of this.#inbound.get(node) ?? []) proxy.retarget(null);
  }

  /** Resets the connections between `node` and the other nodes. */
  resetConnections(node: string): void {
    for (const proxy of this.#proxies) {
      const { from, to } = proxy.link;
      if (from !== clientsSender && (from === node || to === node)) proxy.resetConnections();
    }
  }

  /** Waits until no link loses messages of a schedule. @throws OperatingError LINK_NOT_READY */
  async ready(timeoutMs: number, signal: AbortSignal): Promise<void> {
    const waiting = (): LinkProxy | undefined => this.#proxies.find(({ isReady }) => !isReady);
    if (await waitUntil(() => waiting() === undefined, { timeoutMs, signal })) return;
    const { from, to } = waiting()?.link ?? { from: '', to: '' };
    throw new OperatingError(
      'LINK_NOT_READY',
      `${from} did not connect to ${to} within ${timeoutMs} ms. Read its log.`,
    );
  }

  async cut(owner: object, links: readonly Link[]): Promise<void> {
    this.#cuts.begin(owner, links);
    for (const link of links) this.proxy(link).cut();
  }

  async restore(owner: object, links: readonly Link[]): Promise<void> {
    this.#cuts.end(owner);
    for (const link of links) if (!this.#cuts.include(link)) this.proxy(link).heal();
  }

  observe(links: readonly Link[]): Promise<readonly LinkObservation[]> {
    for (const link of links) this.proxy(link).expectProbe();
    return Promise.all(links.map((link) => probeLink(this.proxy(link))));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#proxies.map((proxy) => proxy[Symbol.asyncDispose]()));
  }
}

function linksBetween(nodes: readonly string[]): readonly Link[] {
  return nodes.flatMap((to) => nodes.filter((from) => from !== to).map((from) => ({ from, to })));
}
