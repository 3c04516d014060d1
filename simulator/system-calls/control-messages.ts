/** The ancillary data of datagrams, as in cmsg(3). */
import { timeWords } from '../clock/time-values.ts';
import { FAMILY, MESSAGE, US } from '../linux.ts';
import { ipBytes, ipIn, isAny, isIpv6, isLoopback } from '../network/addresses.ts';
import type { Arrived } from '../network/inbox.ts';
import { INDEX } from '../network/interfaces.ts';
import type { Socket } from '../network/socket.ts';
import { intBytes } from '../network/socket-options.ts';
import type { Thread } from '../processes/thread.ts';

/** The offsets in a `struct msghdr`. */
export const HEADER = { addressSize: 8, control: 32, controlSize: 40, flags: 48 } as const;

const headBytes = 16;
const controlBytesMax = 4096;
const KIND = { PACKET_INFO: '0/8', PACKET_INFO_6: '41/50', SEGMENT: '17/103' } as const;

/** `option` asks for it. Its level is that of the option. `content` null: this datagram has none. */
type Offer = Readonly<{ option: string; type: number; content: (datagram: Arrived, socket: Socket) => Buffer | null }>;

const interfaceOf = ({ to }: Arrived): Buffer => intBytes(isLoopback(to.ip) ? INDEX.LOOPBACK : INDEX.ETHERNET);
const ifVersion = (version: 4 | 6, { to }: Arrived, ...parts: readonly Buffer[]): Buffer | null =>
  isIpv6(to.ip) === (version === 6) ? Buffer.concat(parts) : null;
const timeOf = ({ wallNs }: Arrived, { host }: Socket, unitNs: number): Buffer =>
  Buffer.from(BigInt64Array.from(timeWords(wallNs, unitNs, host.clock.epochSeconds), BigInt).buffer);

const offers: readonly Offer[] = [
  { option: '1/29', type: 29, content: (one, socket) => timeOf(one, socket, US) }, // SO_TIMESTAMP
  { option: '1/35', type: 35, content: (one, socket) => timeOf(one, socket, 1) }, // SO_TIMESTAMPNS
  // IPV6_RECVPKTINFO
  { option: '41/49', type: 50, content: (one) => Buffer.concat([ipBytes(one.to.ip, FAMILY.INET6), interfaceOf(one)]) },
  {
    option: KIND.PACKET_INFO,
    type: 8,
    content: (one) => ifVersion(4, one, interfaceOf(one), Buffer.alloc(8, ipBytes(one.to.ip, FAMILY.INET))),
  },
  { option: '0/12', type: 2, content: (one) => ifVersion(4, one, intBytes(64)) }, // IP_RECVTTL
  { option: '0/13', type: 1, content: (one) => ifVersion(4, one, Buffer.alloc(1)) }, // IP_RECVTOS
  { option: '41/51', type: 52, content: (one) => ifVersion(6, one, intBytes(64)) }, // IPV6_RECVHOPLIMIT
  { option: '41/66', type: 67, content: (one) => ifVersion(6, one, intBytes(0)) }, // IPV6_RECVTCLASS
];

/** Fills the control buffer of `recvmsg` with what the socket has asked for. Returns MSG_CTRUNC if something had no room, or 0. */
export function giveControlMessages({ memory }: Thread, messageAt: number, socket: Socket, datagram: Arrived): number {
  const address = memory.readWord(messageAt + HEADER.control);
  const room = memory.readWord(messageAt + HEADER.controlSize);
  let [size, flags] = [0, 0];
  for (const { option, type, content } of offers) {
    const data = socket.options.isOn(option) ? content(datagram, socket) : null;
    if (data === null) continue;
    const length = headBytes + data.length;
    if (size + length > room) flags = MESSAGE.CONTROL_TRUNCATED;
    else {
      memory.write(
        address + size,
        Buffer.concat([...[length, 0, Number.parseInt(option, 10), type].map(intBytes), data]),
      );
      size = Math.min(room, size + padded(length));
    }
  }
  memory.writeWords(messageAt + HEADER.controlSize, size);
  return flags;
}

/** The source address that a `sendmsg` names; null: none. Other control messages change nothing that a program could see. @throws Refusal */
export function chosenSource(thread: Thread, messageAt: number): number | null {
  const { memory } = thread;
  const size = Math.min(memory.readWord(messageAt + HEADER.controlSize), controlBytesMax);
  let rest = memory.read(memory.readWord(messageAt + HEADER.control), Math.max(0, size));
  let ip = 0;
  while (rest.length >= headBytes && rest.readUInt32LE() >= headBytes) {
    const kind = `${rest.readInt32LE(8)}/${rest.readInt32LE(12)}`;
    const data = rest.subarray(headBytes, rest.readUInt32LE());
    if (kind === KIND.SEGMENT) throw thread.refusal('uses UDP_SEGMENT, which is not simulated');
    if (kind === KIND.PACKET_INFO && data.length >= 8) ip = ipIn(data.subarray(4, 8));
    if (kind === KIND.PACKET_INFO_6 && data.length >= 16) ip = ipIn(data.subarray(0, 16));
    rest = rest.subarray(padded(rest.readUInt32LE()));
  }
  return isAny(ip) ? null : ip;
}

function padded(size: number): number {
  return 8 * Math.ceil(size / 8);
}
