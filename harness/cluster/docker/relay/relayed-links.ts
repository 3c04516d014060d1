import { existsSync } from 'node:fs';
import { allOrFirstFailure, invariant, OperatingError, seededRng, waitUntil } from '#foundation';
import type { Address, MessageGate, RunContext, System } from '#interfaces';
import { BadLinks, type Link } from '#nemesis';
import { linkDelays, noDelays } from '../../injectors/links/link-delays.ts';
import type { PacketLinks } from '../../injectors/links/link-fault.ts';
import { type FilteredNetwork, routesBetween } from '../link-filter.ts';
import { badLinkProbePort } from '../rule-set.ts';
import { PacketRelay, tunnelPort } from './packet-relay.ts';

/** The Debian packages in the image of a tunnel. */
export const tunnelPackages: readonly string[] = ['iproute2', 'socat'];

/** The container of a tunnel. `run` runs a script in it; absent: its routes never have to change. */
export type Tunnel = Readonly<{ lastOutput(): Promise<string>; run?(script: string): Promise<unknown> }>;

/** Runs a command in the network of a node, in an image of `tunnelPackages`. It has to reach `relay`. */
export type StartTunnel = (node: string, command: readonly string[], relay: Address) => Promise<Tunnel>;

/** `routes`: as its container has them. `changing`: the latest change of those, which never rejects. */
type OpenTunnel = { readonly tunnel: Tunnel; routes: string; changing: Promise<unknown> };

export const tunDevice = '/dev/net/tun';
const openTimeoutMs = 20_000;
const leaveSeenMs = 5_000;

/** The MTU leaves room for the headers of the tunnel. The first datagram is heard even if no peer runs. */
const tunnelScript = (relay: string, routes: string): string => `set -e
ip tuntap add relay mode tun
ip link set relay mtu 1400 up
${routes}
echo | socat -u - UDP4:${relay}
exec socat TUN,tun-name=relay,iff-no-pi UDP4:${relay},sourceport=${tunnelPort}`;

/** Why tunnels are unavailable on this machine, with the remedy; null if they are available. */
export function missingTunnels(): string | null {
  return existsSync(tunDevice)
    ? null
    : `link faults and --link-delay with --system need ${tunDevice}; on Linux, run "sudo modprobe tun"`;
}

/** Nodes with known ports use proxies instead, which parse their messages. */
export function needsRelay(
  { container, nodes }: System,
  place: Pick<RunContext, 'hasBadLinks' | 'hasScenes' | 'linkDelayMs' | 'linkDelaysMs'>,
): boolean {
  const isSlowOrBad = place.hasBadLinks === true || linkDelays(nodes, place) !== noDelays;
  return container?.ports === undefined && nodes.length > 1 && (isSlowOrBad || place.hasScenes === true);
}

/**
 * Links whose packets pass through the controller. A container in the network of each node routes the addresses of the other nodes into a
 * tunnel, so nodes keep their addresses and need no privileges. Only nodes that share a network, and that both have a tunnel, have routes.
 */
export class RelayedLinks implements PacketLinks, Disposable {
  readonly badLinks: BadLinks;
  readonly #networks: readonly FilteredNetwork[];
  readonly #relay: PacketRelay;
  readonly #open = new Map<FilteredNetwork, OpenTunnel>();

  constructor(networks: readonly FilteredNetwork[], place: RunContext) {
    const delays = linkDelays(
      networks.map(({ node }) => node),
      place,
    );
    this.badLinks = new BadLinks(seededRng(place.seed).fork('links'));
    this.#networks = networks;
    this.#relay = new PacketRelay({ badLinks: this.badLinks, delays });
  }

  get gate(): MessageGate {
    return this.#relay.gate.messages;
  }

  /** Opens the tunnels of networks that last for the whole run. `gateway`: the address of the controller there. @throws OperatingError TUNNEL_FAILED */
  async open(gateway: string, start: StartTunnel, signal: AbortSignal): Promise<void> {
    signal.throwIfAborted();
    const peers = this.#networks;
    await allOrFirstFailure(peers.map((network) => this.#openTunnel(network, { gateway, start, peers })));
  }

  /** Opens the tunnel of a node that has got a new network, and leads its peers there. @throws OperatingError TUNNEL_FAILED */
  async join(network: FilteredNetwork, gateway: string, start: StartTunnel): Promise<void> {
    this.#open.delete(network);
    await this.#openTunnel(network, { gateway, start, peers: [...this.#open.keys()] });
    if (network.address === '') this.#open.delete(network);
    await this.#reroute();
  }

  /** A node has lost its network. Its peers get the errors that they would get without tunnels. */
  leave(network: FilteredNetwork): void {
    // The next `join` repeats what has failed, and reports that.
    if (this.#open.delete(network)) this.#reroute().catch(() => undefined);
  }

  carries(link: Link): boolean {
    const [sender, receiver] = this.#endsOf(link);
    return this.#open.has(sender) && this.#open.has(receiver) && routesBetween(sender, receiver).length > 0;
  }

  async sendPacket(link: Link): Promise<void> {
    const [sender, receiver] = this.#endsOf(link);
    const [route] = routesBetween(sender, receiver);
    if (route !== undefined) await sender.dial(route.to, badLinkProbePort, 1);
  }

  [Symbol.dispose](): void {
    this.#open.clear();
    this.#relay[Symbol.dispose]();
  }

  #endsOf({ from, to }: Link): readonly [FilteredNetwork, FilteredNetwork] {
    const [sender, receiver] = [from, to].map((name) => this.#networks.find(({ node }) => node === name));
    invariant(sender !== undefined && receiver !== undefined, 'a fault names links that exist', { from, to });
    return [sender, receiver];
  }

  async #openTunnel(
    network: FilteredNetwork,
    { gateway, start, peers }: Readonly<{ gateway: string; start: StartTunnel; peers: readonly FilteredNetwork[] }>,
  ): Promise<void> {
    const { node, address, sources } = network;
    const relay = await this.#relay.expect({ node, address, sources, gateway });
    const { host, port } = relay;
    const routes = routeCommands(network, peers);
    const tunnel = await start(node, ['/bin/sh', '-c', tunnelScript(`${host}:${port}`, routes)], relay);
    const others = peers.filter((peer) => peer !== network);
    const isOver = async (): Promise<boolean> => {
      if (network.address === '' || this.#relay.hasHeard(node)) return true;
      await Promise.all(others.map((peer) => this.sendPacket({ from: node, to: peer.node })));
      return false;
    };
    if (await waitUntil(isOver, { timeoutMs: openTimeoutMs, everyMs: 50 }))
      return void this.#open.set(network, { tunnel, routes, changing: Promise.resolve() });
    const output = (await tunnel.lastOutput()).trim();
    throw new OperatingError(
      'TUNNEL_FAILED',
      `no packet of ${node} reached the relay for link faults and delays. ${output || `Let the firewall pass UDP from containers to ${host}.`}`,
    );
  }

  /** Gives each tunnel the routes to the other open ones. */
  async #reroute(): Promise<void> {
    const change = async (network: FilteredNetwork, open: OpenTunnel): Promise<void> => {
      const routes = routeCommands(network, [...this.#open.keys()]);
      if (this.#open.get(network) !== open || routes === open.routes) return;
      try {
        await open.tunnel.run?.(`set -e\n${changeOfRoutes(open.routes, routes)}`);
        open.routes = routes;
      } catch (error) {
        // A node that has just ended has no address for its routes.
        const hasLeft = (): boolean => this.#open.get(network) !== open;
        if (!(await waitUntil(hasLeft, { timeoutMs: leaveSeenMs, everyMs: 100 }))) throw error;
      }
    };
    await Promise.all(
      [...this.#open].map(([network, open]) => {
        const changed = open.changing.then(() => change(network, open));
        open.changing = changed.catch(() => undefined);
        return changed;
      }),
    );
  }
}

function routeCommands(network: FilteredNetwork, peers: readonly FilteredNetwork[]): string {
  const routes = peers.flatMap((peer) => (peer === network ? [] : routesBetween(network, peer)));
  return routes
    .map(({ from, to }) => `ip route replace ${to} dev relay src ${from}`)
    .toSorted()
    .join('\n');
}

/** The routes that stay are not touched, because no packet may bypass a bad link. */
function changeOfRoutes(before: string, after: string): string {
  const gone = before.split('\n').filter((line) => line !== '' && !after.split('\n').includes(line));
  return [...gone.map((line) => line.replace(/replace (\S+) .*/, 'flush $1 dev relay')), after].join('\n');
}
