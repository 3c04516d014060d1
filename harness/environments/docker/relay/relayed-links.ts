import { existsSync } from 'node:fs';
import type Docker from 'dockerode';
import { invariant, OperatingError, seededRng, waitUntil } from '#foundation';
import type { Address, RunPlace, System } from '#interfaces';
import { BadLinks, type Link } from '#nemesis';
import { linkDelays, noDelays } from '../../links/link-delays.ts';
import type { PacketLinks } from '../../links/link-fault.ts';
import { containerOutput } from '../container-output.ts';
import type { Holder } from '../holder.ts';
import { filterRights } from '../packet-filter.ts';
import { badLinkProbePort } from '../rule-set.ts';
import { PacketRelay, tunnelPort } from './packet-relay.ts';

/** The Debian packages in the image of a tunnel. */
export const tunnelPackages: readonly string[] = ['iproute2', 'socat'];

export type TunnelParts = Readonly<{
  docker: Docker;
  image: string;
  /** The name of the cluster. */
  name: string;
  labels: Readonly<Record<string, string>>;
  /** The address of the controller in the network of the cluster. */
  gateway: string;
}>;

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
export function needsRelay({ container, nodes }: System, place: RunPlace): boolean {
  const isSlowOrBad = place.hasBadLinks === true || linkDelays(nodes, place) !== noDelays;
  return container?.ports === undefined && nodes.length > 1 && isSlowOrBad;
}

/**
 * Links whose packets pass through the controller. A container beside each holder routes the addresses of the other nodes into a tunnel,
 * so nodes keep their addresses and need no privileges. The containers are removed by the labels of the cluster.
 */
export class RelayedLinks implements PacketLinks, Disposable {
  readonly badLinks: BadLinks;
  readonly #holders: readonly Holder[];
  readonly #relay: PacketRelay;

  constructor(holders: readonly Holder[], place: RunPlace) {
    const addresses = Object.fromEntries(holders.map(({ node, address }) => [node, address]));
    const delays = linkDelays(Object.keys(addresses), place);
    this.badLinks = new BadLinks(seededRng(place.seed).fork('links'));
    this.#holders = holders;
    this.#relay = new PacketRelay({ addresses, badLinks: this.badLinks, delays });
  }

  /** @throws OperatingError TUNNEL_FAILED unless a packet of each node reaches the relay */
  async open(parts: TunnelParts, signal: AbortSignal): Promise<void> {
    const relay = await this.#relay.listen(parts.gateway);
    for (const holder of this.#holders) {
      signal.throwIfAborted();
      await this.#openTunnel(holder, relay, parts);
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

  async #openTunnel(holder: Holder, relay: Address, { docker, image, name, labels }: TunnelParts): Promise<void> {
    const { node } = holder;
    const peers = this.#holders.filter((peer) => peer !== holder);
    const container = await docker.createContainer({
      name: `${name}-${node}-tunnel`,
      Image: image,
      Labels: { ...labels },
      Entrypoint: ['/bin/sh', '-c', tunnelScript],
      Cmd: [`${relay.host}:${relay.port}`, holder.address, ...peers.map(({ address }) => address)],
      HostConfig: {
        ...filterRights,
        NetworkMode: `container:${holder.id}`,
        Devices: [{ PathOnHost: tunDevice, PathInContainer: tunDevice, CgroupPermissions: 'rw' }],
      },
    });
    await container.start();
    const isOpen = async (): Promise<boolean> => {
      await Promise.all(peers.map((peer) => this.sendPacket({ from: node, to: peer.node })));
      return this.#relay.hasHeard(node);
    };
    if (await waitUntil(isOpen, { timeoutMs: openTimeoutMs, everyMs: 50 })) return;
    const output = (await containerOutput(container, { tail: 1 })).trim();
    throw new OperatingError(
      'TUNNEL_FAILED',
      `no packet of ${node} reached the relay for link faults and delays. ${output || `Let the firewall pass UDP from containers to ${relay.host}.`}`,
    );
  }
}
