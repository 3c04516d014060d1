import { createSocket, type RemoteInfo } from 'node:dgram';
import { once } from 'node:events';
import type { Address } from '#interfaces';
import type { BadLinks, Link } from '#nemesis';
import type { LinkDelays } from '../../injectors/links/link-delays.ts';
import { probePort } from '../rule-set.ts';
import { PacketGate } from './packet-gate.ts';

/** The UDP port of each node's tunnel, above Linux's ephemeral port range. */
export const tunnelPort = 61_987;

export type PacketRelayParts = Readonly<{
  /** The address of each node. */
  addresses: Readonly<Record<string, string>>;
  badLinks: BadLinks;
  delays: LinkDelays;
}>;

/**
 * Forwards IP packets between the tunnels of nodes. On a bad link it delays, duplicates or drops them. It is independent of the nodes'
 * protocol, and needs no `sch_netem` in the kernel.
 */
export class PacketRelay implements Disposable {
  readonly gate: PacketGate = new PacketGate();
  readonly #badLinks: BadLinks;
  readonly #delays: LinkDelays;
  readonly #nodeAt: ReadonlyMap<string, string>;
  readonly #socket = createSocket({ type: 'udp4', recvBufferSize: 4 * 1024 * 1024 });
  readonly #senders = new Set<string>();
  #isClosed = false;

  constructor({ addresses, badLinks, delays }: PacketRelayParts) {
    this.#badLinks = badLinks;
    this.#delays = delays;
    this.#nodeAt = new Map(Object.entries(addresses).map(([node, address]) => [address, node]));
    this.#socket.on('message', (packet, sender) => this.#pass(packet, sender));
  }

  /** Listens on a free port of `host`, and returns the address to which tunnels must send their packets. */
  async listen(host: string): Promise<Address> {
    await once(this.#socket.bind(0, host), 'listening');
    return { host, port: this.#socket.address().port };
  }

  /** Whether a packet has come through the tunnel of `node`. */
  hasHeard(node: string): boolean {
    return this.#senders.has(node);
  }

  [Symbol.dispose](): void {
    if (!this.#isClosed) this.#socket.close();
    this.#isClosed = true;
  }

  #pass(packet: Buffer, sender: RemoteInfo): void {
    const destination = destinationOf(packet) ?? '';
    const from = this.#nodeAt.get(sender.address);
    const to = this.#nodeAt.get(destination);
    if (from === undefined || to === undefined) return;
    this.#senders.add(from);
    const send = (): void => {
      // A packet that cannot be sent is lost, as in any network.
      if (!this.#isClosed) this.#socket.send(packet, tunnelPort, destination, () => {});
    };
    if (this.gate.takes(packet, { from, to }, send)) return;
    for (const delayMs of this.#delaysOf(packet, { from, to })) {
      if (delayMs === 0) send();
      else setTimeout(send, delayMs).unref();
    }
  }

  #delaysOf(packet: Buffer, link: Link): readonly number[] {
    // The probe of a partition has to reach the packet filter of the receiver, also over a bad link.
    if (opensConnectionTo(probePort, packet)) return [0];
    const delays = this.#badLinks.delaysOf(link, () => packet.length, performance.now()) ?? [0];
    return delays.map((delayMs) => delayMs + this.#delays(link));
  }
}

// The offsets are those of RFC 791 (IPv4) and RFC 9293 (TCP).
const headerMinBytes = 20;
const tcp = 6;
const flags = { syn: 0x02, ack: 0x10 } as const;

/** The address that a packet is sent to; null: it is not an IPv4 packet. */
function destinationOf(packet: Buffer): string | null {
  return packet.length >= headerMinBytes && packet.readUInt8(0) >> 4 === 4 ? packet.subarray(16, 20).join('.') : null;
}

/** Whether an IPv4 packet is the first of a TCP connection to `port`. */
function opensConnectionTo(port: number, packet: Buffer): boolean {
  const segment = packet.subarray((packet.readUInt8(0) & 0x0f) * 4);
  if (packet.readUInt8(9) !== tcp || segment.length < headerMinBytes) return false;
  return segment.readUInt16BE(2) === port && (segment.readUInt8(13) & (flags.syn | flags.ack)) === flags.syn;
}
