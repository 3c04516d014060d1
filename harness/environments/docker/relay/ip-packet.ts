// The offsets are those of RFC 791 (IPv4) and RFC 9293 (TCP).
const headerMinBytes = 20;
const tcp = 6;
const flags = { syn: 0x02, ack: 0x10 } as const;

/** The address that a packet is sent to; null: it is not an IPv4 packet. */
export function destinationOf(packet: Buffer): string | null {
  return packet.length >= headerMinBytes && packet.readUInt8(0) >> 4 === 4 ? packet.subarray(16, 20).join('.') : null;
}

/** Whether an IPv4 packet is the first of a TCP connection to `port`. */
export function opensConnectionTo(port: number, packet: Buffer): boolean {
  const segment = packet.subarray((packet.readUInt8(0) & 0x0f) * 4);
  if (packet.readUInt8(9) !== tcp || segment.length < headerMinBytes) return false;
  return segment.readUInt16BE(2) === port && (segment.readUInt8(13) & (flags.syn | flags.ack)) === flags.syn;
}
