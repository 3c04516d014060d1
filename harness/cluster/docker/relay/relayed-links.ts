import { existsSync } from 'node:fs';
import { invariant, OperatingError, seededRng, waitUntil } from '#foundation';
import type { Address, MessageGate, RunContext, System } from '#interfaces';
import { BadLinks, type Link } from '#nemesis';
import { linkDelays, noDelays } from '../../injectors/links/link-delays.ts';
import type { PacketLinks } from '../../injectors/links/link-fault.ts';
import type { FilteredNetwork } from '../link-filter.ts';
import { badLinkProbePort } from '../rule-set.ts';
import { PacketRelay, tunnelPort } from './packet-relay.ts';

/** The Debian packages in the image of a tunnel. */
export const tunnelPackages: readonly string[] = ['iproute2', 'socat'];

/** Runs a command in the network of a node, in an image of `tunnelPackages`. The result gives its last output. */
export type StartTunnel = (node: string, command: readonly string[]) => Promise<() => Promise<string>>;

export const tunDevice = '/dev/net/tun';
const openTimeoutMs = 20_000;

/** Arguments: the relay, the address of the node, and those of its peers. The MTU leaves room for the headers of the tunnel. */
const tunnelScript = `set -e
relay=$0 own=$1; shift
ip tuntap add relay mode tun
ip link set relay mtu 1400 up
for peer; do ip route add "$peer" dev relay src "$own"; done
exec socat TUN,tun-name=relay,iff-no-pi "UDP4:$relay,sourceport=${tunnelPort}"`;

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
 * Links whose packets pass through the controller. A container beside each holder routes the addresses of the other nodes into a tunnel,
 * so nodes keep their addresses and need no privileges.
 */
export class RelayedLinks implements PacketLinks, Disposable {
  readonly badLinks: BadLinks;
  readonly #holders: readonly FilteredNetwork[];
  readonly #relay: PacketRelay;

  constructor(holders: readonly FilteredNetwork[], place: RunContext) {
    const addresses = Object.fromEntries(holders.map(({ node, address }) => [node, address]));
    const delays = linkDelays(Object.keys(addresses), place);
    this.badLinks = new BadLinks(seededRng(place.seed).fork('links'));
    this.#holders = holders;
    this.#relay = new PacketRelay({ addresses, badLinks: this.badLinks, delays });
  }

  get gate(): MessageGate {
    return this.#relay.gate.messages;
  }

  /** `gateway`: the address of the controller for the nodes. @throws OperatingError TUNNEL_FAILED unless a packet of each node reaches the relay */
  async open(gateway: string, start: StartTunnel, signal: AbortSignal): Promise<void> {
    const relay = await this.#relay.listen(gateway);
    for (const holder of this.#holders) {
      signal.throwIfAborted();
      await this.#openTunnel(holder, relay, start);
    }
  }

  async sendPacket({ from, to }: Link): Promise<void> {
    const [sender, receiver] = [from, to].map((name) => this.#holders.find(({ node }) => node === name));
    invariant(sender !== undefined && receiver !== undefined, 'a fault names links that exist', { from, to });
    await sender.dial(receiver.address, badLinkProbePort, 1);
  }

  [Symbol.dispose](): void {
    this.#relay[Symbol.dispose]();
  }

  async #openTunnel(holder: FilteredNetwork, relay: Address, start: StartTunnel): Promise<void> {
    const { node } = holder;
    const peers = this.#holders.filter((peer) => peer !== holder);
    const addresses = [`${relay.host}:${relay.port}`, holder.address, ...peers.map(({ address }) => address)];
    const lastOutput = await start(node, ['/bin/sh', '-c', tunnelScript, ...addresses]);
    const isOpen = async (): Promise<boolean> => {
      await Promise.all(peers.map((peer) => this.sendPacket({ from: node, to: peer.node })));
      return this.#relay.hasHeard(node);
    };
    if (await waitUntil(isOpen, { timeoutMs: openTimeoutMs, everyMs: 50 })) return;
    const output = (await lastOutput()).trim();
    throw new OperatingError(
      'TUNNEL_FAILED',
      `no packet of ${node} reached the relay for link faults and delays. ${output || `Let the firewall pass UDP from containers to ${relay.host}.`}`,
    );
  }
}
