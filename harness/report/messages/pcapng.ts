/** A capture for Wireshark: https://www.ietf.org/archive/id/draft-ietf-opsawg-pcapng-02.html. Packets have the time of their sending. */
import { firstWhere } from '#foundation';
import { type Capture, fateText, type Packet } from './read-capture.ts';

const BLOCK = { SECTION: 0x0a0d0d0a, INTERFACE: 1, NAMES: 4, PACKET: 6 } as const;
const LINKTYPE_IPV4 = 228;
const OPTION = { COMMENT: 1, IPV4_NAME: 1, TIME_RESOLUTION: 9 } as const;
const PROTOCOL = { TCP: 6, UDP: 17 } as const;
const FIN = 1;
const SYN = 2;
const RST = 4;
const PSH = 8;
const ACK = 16;
const flags: Readonly<Record<string, number>> = {
  SYN,
  'SYN-ACK': SYN | ACK,
  DATA: PSH | ACK,
  FIN: FIN | ACK,
  RST: RST | ACK,
};
/** The largest segment, and a large window, so that the missing acknowledgements never fill it. */
const synOptions = Buffer.from([2, 4, 0xff, 0xd7, 1, 3, 3, 14]);
const segmentBytesMax = 65_000;
const nothing = Buffer.alloc(0);

/** By the first bytes of a client, in hexadecimal. On another port, Wireshark guesses, and often guesses wrong. */
const usualPorts = [
  [/^505249202a20485454502f32/, 80], // HTTP/2
  [/^0000....(?:0003000.|04d216..)/, 5432], // PostgreSQL
  [/^414d5150/, 5672], // AMQP
] as const;

/** The sequence number after each packet of one end of a connection, with the time at which that packet arrived. */
type Sent = Readonly<{ next: number; arrivedNs: number }>[];

export function* pcapngBlocks({ hosts, wallNs, packets }: Capture): Generator<Buffer> {
  yield block(BLOCK.SECTION, [words(0x1a2b3c4d, 1, 0xffffffff, 0xffffffff)]);
  yield block(BLOCK.INTERFACE, [words(LINKTYPE_IPV4, 0), option(OPTION.TIME_RESOLUTION, Buffer.from([9])), words(0)]);
  const moved = new Map(packets.flatMap(({ to, toIp }) => (toIp === undefined ? [] : [[toIp, to] as const])));
  for (const { from, fromIp } of packets) if (fromIp !== undefined) moved.set(fromIp, from);
  const names = [...hosts, ...Array.from(moved, ([ip, host]) => ({ name: hosts[host]?.name, ip }))].map(
    ({ name, ip }) => option(OPTION.IPV4_NAME, Buffer.concat([words(ip).swap32(), Buffer.from(`${name}\0`)])),
  );
  yield block(BLOCK.NAMES, [...names, words(0)]);
  const ends = new Map<number, Sent>();
  const ports = serverPorts(packets);
  for (const given of packets) {
    const port = ports.get((given.end ?? -1) >> 1);
    // The end that has dialled has the even number.
    const packet =
      port === undefined ? given : { ...given, [(given.end ?? 0) % 2 === 0 ? 'toPort' : 'fromPort']: port };
    const isMoved = given.kind === 'SYN' && packet.toPort !== given.toPort;
    const { fromIp = hosts[packet.from]?.ip ?? 0, toIp = hosts[packet.to]?.ip ?? 0 } = packet;
    const addresses = words(fromIp, toIp).swap32();
    const timeNs = wallNs + BigInt(Math.round(packet.sentNs));
    const comment = [fateText(packet), isMoved ? `the real port is ${given.toPort}` : ''].filter(Boolean).join(', ');
    for (const segment of packet.kind === 'ICMP' ? [] : packet.kind === 'UDP' ? [udp(packet)] : tcp(packet, ends)) {
      const bytes = ipPacket(addresses, packet.kind === 'UDP' ? PROTOCOL.UDP : PROTOCOL.TCP, segment);
      const head = words(0, Number(timeNs >> 32n), Number(timeNs & 0xffffffffn), bytes.length, bytes.length);
      yield block(BLOCK.PACKET, [
        head,
        padded(bytes),
        ...(comment === '' ? [] : [option(OPTION.COMMENT, Buffer.from(comment)), words(0)]),
      ]);
    }
  }
}

/** By connection. */
function serverPorts(packets: readonly Packet[]): ReadonlyMap<number, number | undefined> {
  const ports = new Map<number, number | undefined>();
  for (const { end, data } of packets) {
    if (end === undefined || end % 2 === 1 || data.length === 0 || ports.has(end >> 1)) continue;
    ports.set(end >> 1, usualPorts.find(([start]) => start.test(data.toString('hex', 0, 12)))?.[1]);
  }
  return ports;
}

function udp({ fromPort, toPort, data }: Packet): Buffer {
  const header = Buffer.alloc(8);
  for (const [place, value] of [fromPort, toPort, 8 + data.length].entries()) header.writeUInt16BE(value, 2 * place);
  return Buffer.concat([header, data]);
}

/** Each packet acknowledges what its sender had received by then. */
function tcp(packet: Packet, ends: Map<number, Sent>): readonly Buffer[] {
  const { kind, end = 0, fromPort, toPort, data, sentNs } = packet;
  const own = ends.get(end) ?? [];
  const other = ends.get(end ^ 1) ?? [];
  // A port may be used again, and Wireshark knows a new connection by its first sequence number.
  const first = own.at(-1)?.next ?? end;
  const received = other[firstWhere(0, other.length, (at) => (other[at]?.arrivedNs ?? 0) > sentNs) - 1]?.next ?? 0;
  own.push({
    next: first + (kind === 'RST' ? 0 : data.length || 1),
    arrivedNs: packet.arrivedNs ?? Number.POSITIVE_INFINITY,
  });
  ends.set(end, own);
  const options = kind.startsWith('SYN') ? synOptions : nothing;
  return Array.from({ length: Math.ceil(data.length / segmentBytesMax) || 1 }, (_, place) => {
    const header = Buffer.alloc(20);
    const from = place * segmentBytesMax;
    header.writeUInt16BE(fromPort, 0);
    header.writeUInt16BE(toPort, 2);
    header.writeUInt32BE((first + from) % 2 ** 32, 4);
    header.writeUInt32BE(received % 2 ** 32, 8);
    header.writeUInt8((20 + options.length) << 2, 12);
    header.writeUInt8((flags[kind] ?? 0) & (received === 0 ? ~ACK : ~0), 13);
    header.writeUInt16BE(0xffff, 14);
    return Buffer.concat([header, options, data.subarray(from, from + segmentBytesMax)]);
  });
}

/** Also fills in the checksum of the segment. */
function ipPacket(addresses: Buffer, protocol: number, segment: Buffer): Buffer {
  const header = Buffer.from([0x45, 0, 0, 0, 0, 0, 0x40, 0, 64, protocol, 0, 0, ...addresses]);
  header.writeUInt16BE(header.length + segment.length, 2);
  header.writeUInt16BE(checksum(sumOf(header)), 10);
  const sum = sumOf(addresses) + protocol + segment.length + sumOf(segment);
  segment.writeUInt16BE(checksum(sum) || (protocol === PROTOCOL.UDP ? 0xffff : 0), protocol === PROTOCOL.UDP ? 6 : 16);
  return Buffer.concat([header, segment]);
}

function sumOf(bytes: Buffer): number {
  let sum = 0;
  for (let at = 0; at < bytes.length; at += 2) sum += 256 * (bytes[at] ?? 0) + (bytes[at + 1] ?? 0);
  return sum;
}

function checksum(sum: number): number {
  return 0xffff - (sum % 0xffff || 0xffff);
}

function block(type: number, parts: readonly Buffer[]): Buffer {
  const size = parts.reduce((sum, { length }) => sum + length, 12);
  return Buffer.concat([words(type, size), ...parts, words(size)]);
}

function option(code: number, value: Buffer): Buffer {
  return Buffer.concat([words(code + value.length * 2 ** 16), padded(value)]);
}

function padded(bytes: Buffer): Buffer {
  return Buffer.concat([bytes], 4 * Math.ceil(bytes.length / 4));
}

function words(...values: readonly number[]): Buffer {
  return Buffer.from(Uint32Array.from(values).buffer);
}
