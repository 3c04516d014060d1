import { HeldMessages, type Link } from '#nemesis';

/** One direction of a TCP connection. `end`: the sequence number after its last held byte. */
type Stream = { readonly from: string; end: number; heldCount: number; isLost: boolean };

// The numbers and offsets are those of RFC 791 (IPv4) and RFC 9293 (TCP).
const protocols = { tcp: 6, udp: 17 } as const;
const tcpHeaderMinBytes = 20;

/**
 * The gate of scenes for IP packets. A datagram and a TCP segment with new data each count as a message. Handshakes and acknowledgements pass.
 * It only delays, repeats and drops packets, as any network may.
 */
export class PacketGate {
  readonly messages: HeldMessages = new HeldMessages((node) => this.#loseSegmentsOf(node));
  /** The streams that have held segments, by their nodes and ports. */
  readonly #streams = new Map<string, Stream>();

  /** Whether the gate takes an IPv4 packet. It then calls `send` whenever the packet is to arrive. */
  takes(packet: Buffer, { from, to }: Link, send: () => void): boolean {
    if (!this.messages.holds(from, to)) return false;
    if (packet[9] === protocols.udp) {
      this.messages.add({ from, to, connection: null, deliver: send });
      return true;
    }
    const segment = packet.subarray((packet.readUInt8(0) & 0x0f) * 4);
    if (packet[9] !== protocols.tcp || segment.length < tcpHeaderMinBytes) return false;
    const dataBytes = segment.length - (segment.readUInt8(12) >> 4) * 4;
    if (dataBytes <= 0) return false;
    const name = `${from} ${to} ${segment.readUInt32BE(0)}`;
    const end = segment.readUInt32BE(4) + dataBytes;
    const stream = this.#streams.get(name) ?? { from, end, heldCount: 0, isLost: false };
    // The kernel sends held data again, which must not look like a new message. Sequence numbers wrap around.
    if (stream.heldCount > 0 && ((end - stream.end) | 0) <= 0) return true;
    [stream.end, stream.heldCount] = [end, stream.heldCount + 1];
    this.#streams.set(name, stream);
    const deliver = (): void => {
      if (--stream.heldCount === 0) this.#streams.delete(name);
      if (!stream.isLost) send();
    };
    this.messages.add({ from, to, connection: stream, deliver });
    return true;
  }

  /** The segments to an ended node still arrive, so that its kernel resets their connections. */
  #loseSegmentsOf(node: string): void {
    for (const stream of this.#streams.values()) stream.isLost ||= stream.from === node;
  }
}
