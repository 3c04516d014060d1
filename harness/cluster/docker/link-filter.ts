import { invariant } from '#foundation';
import type { Address, CutLink, CuttableLinks, LinkObservation, LinkTraffic, NodePorts } from '#interfaces';
import { Cuts, clientsSender } from '#nemesis';
import type { DialOutcome } from './holder/protocol.ts';
import { countersOf, probeLinks } from './probe-links.ts';
import { type LinkCounters, type RuleSetRequest, ruleSet } from './rule-set.ts';

/** The network of a node, with a packet filter that the controller can change. */
export interface FilteredNetwork {
  readonly node: string;
  /** The address that other nodes use. */
  readonly address: string;
  /** The source addresses of its packets. */
  readonly sources: readonly string[];
  /** Its address in each network of the engine that it has joined. Absent: all nodes share one. */
  readonly addresses?: ReadonlyMap<string, string>;
  /** The address that the controller and its clients use. */
  readonly clientAddress: Address;
  /** Replaces all rules of the packet filter in one step. */
  setRules(ruleSet: string): Promise<void>;
  /** The packets passed and dropped since the last rule set, for each sender. */
  counters(): Promise<ReadonlyMap<string, LinkCounters>>;
  /** The other address of each TCP connection that can still send something. */
  connectedPeers(): Promise<readonly string[]>;
  /** Opens and closes a connection from this network. */
  dial(host: string, port: number, timeoutMs: number, localPort?: number): Promise<DialOutcome>;
}

/** The addresses with which a node reaches another one, for each network that they share. */
export function routesBetween(
  sender: FilteredNetwork,
  receiver: FilteredNetwork,
): readonly Readonly<{ from: string; to: string }>[] {
  if (sender.addresses === undefined) return [{ from: sender.address, to: receiver.address }];
  return [...sender.addresses].flatMap(([network, from]) => {
    const to = receiver.addresses?.get(network);
    return to === undefined ? [] : { from, to };
  });
}

/** The rules that no fault changes. */
type LastingRules = Pick<RuleSetRequest, 'tunnelPort' | 'controlPort' | 'onlyTo' | 'dials'>;

/** Cuts links with the packet filters of all nodes. Changes are in force when their promise resolves. */
export class LinkFilter implements CuttableLinks {
  readonly #holders: readonly FilteredNetwork[];
  readonly #cuts = new Cuts();
  readonly #silences = new Map<string, RuleSetRequest['silence']>();
  /** Null: the ports of the nodes are not known. */
  readonly ports: NodePorts | null;
  readonly #exempt: LastingRules;

  constructor(
    holders: readonly FilteredNetwork[],
    { ports, ...exempt }: Readonly<{ ports: NodePorts | null }> & LastingRules,
  ) {
    this.#exempt = exempt;
    this.#holders = holders;
    this.ports = ports;
  }

  /** Sets the rules that let everything pass and count it. */
  async open(): Promise<void> {
    await this.#enforce(this.#holders.map(({ node }) => node));
  }

  /** @throws OperatingError HOLDER_FAILED */
  async cut(owner: object, links: readonly CutLink[]): Promise<void> {
    this.#cuts.begin(owner, links);
    await this.#enforce(links.map(({ to }) => to));
  }

  /** @throws OperatingError HOLDER_FAILED */
  async restore(owner: object, links: readonly CutLink[]): Promise<void> {
    this.#cuts.end(owner);
    await this.#enforce(links.map(({ to }) => to));
  }

  /** @throws OperatingError HOLDER_FAILED */
  async setSilence(node: string, silence: RuleSetRequest['silence']): Promise<void> {
    this.#silences.set(node, silence);
    await this.#enforce([node]);
  }

  /** The number of the node's TCP connections to other nodes. */
  async connectionsOf(node: string): Promise<number> {
    const others = this.#holders.flatMap((holder) => (holder.node === node ? [] : holder.sources));
    return (await this.holderOf(node).connectedPeers()).filter((address) => others.includes(address)).length;
  }

  observe(links: readonly CutLink[]): Promise<readonly LinkObservation[]> {
    return probeLinks(links, this);
  }

  async traffic(links: readonly CutLink[]): Promise<LinkTraffic | null> {
    if (this.ports !== null) return null;
    const counters = await countersOf(links, this);
    const stopped = counters.reduce((sum, link) => sum + (link?.dropped ?? 0) - (link?.probes ?? 0), 0);
    return { stopped, bypassed: [] };
  }

  isCut(link: CutLink): boolean {
    return this.#cuts.include(link);
  }

  /** @throws InvariantViolation when there is no such node */
  holderOf(node: string): FilteredNetwork {
    const found = this.#holders.find((holder) => holder.node === node);
    invariant(found !== undefined, 'a fault names links that exist', { node });
    return found;
  }

  async #enforce(nodes: readonly string[]): Promise<void> {
    const holders = [...new Set(nodes)].map((node) => this.holderOf(node));
    await Promise.all(holders.map((holder) => holder.setRules(this.#rulesOf(holder))));
  }

  #rulesOf({ node }: FilteredNetwork): string {
    const peers = this.#holders.filter((holder) => holder.node !== node);
    const senders = [...peers.map((peer) => peer.node), clientsSender];
    return ruleSet({
      peers: Object.fromEntries(peers.map((holder) => [holder.node, holder.sources.join(',')])),
      cutSenders: senders.filter((from) => this.#cuts.include({ from, to: node })),
      cutPorts: this.#cuts.all.filter(({ to, port }) => to === node && port !== undefined),
      ports: this.ports,
      silence: this.#silences.get(node),
      ...this.#exempt,
    });
  }
}
