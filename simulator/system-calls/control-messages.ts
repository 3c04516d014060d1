/** The ancillary data of datagrams, as in cmsg(3). */

import {
  AF_INET,
  AF_INET6,
  IP_PKTINFO,
  IP_TOS,
  IP_TTL,
  IPV6_HOPLIMIT,
  IPV6_PKTINFO,
  IPV6_TCLASS,
  MSG_CTRUNC,
  SCM_TIMESTAMP,
  SCM_TIMESTAMPNS,
} from '#simulator/tracer/constants';
import { cmsghdr, in_pktinfo, in6_pktinfo, msghdr } from '#simulator/tracer/structures';
import { timeWords } from '../clock/time-values.ts';
import { US } from '../linux.ts';
import { ipBytes, ipIn, isAny, isIpv6, isLoopback } from '../network/addresses.ts';
import type { Arrived } from '../network/inbox.ts';
import { INDEX } from '../network/interfaces.ts';
import type { Socket } from '../network/socket.ts';
import { intBytes, OPTION } from '../network/socket-options.ts';
import type { Thread } from '../processes/thread.ts';

const headBytes = cmsghdr.sizeof;
const controlBytesMax = 4096;

/** `option` asks for it. Its level is that of the option. `content` null: this datagram has none. */
type Offer = Readonly<{ option: string; type: number; content: (datagram: Arrived, socket: Socket) => Buffer | null }>;

const interfaceOf = ({ to }: Arrived): number => (isLoopback(to.ip) ? INDEX.LOOPBACK : INDEX.ETHERNET);
const ifVersion = (version: 4 | 6, { to }: Arrived, content: Buffer): Buffer | null =>
  isIpv6(to.ip) === (version === 6) ? content : null;
const timeOf = ({ wallNs }: Arrived, { host }: Socket, unitNs: number): Buffer =>
  Buffer.from(BigInt64Array.from(timeWords(wallNs, unitNs, host.clock.epochSeconds), BigInt).buffer);

const offers: readonly Offer[] = [
  { option: OPTION.SO_TIMESTAMP, type: SCM_TIMESTAMP, content: (one, socket) => timeOf(one, socket, US) },
  { option: OPTION.SO_TIMESTAMPNS, type: SCM_TIMESTAMPNS, content: (one, socket) => timeOf(one, socket, 1) },
  {
    option: OPTION.IPV6_RECVPKTINFO,
    type: IPV6_PKTINFO,
    content: (one) => in6_pktinfo.encode({ ipi6_addr: ipBytes(one.to.ip, AF_INET6), ipi6_ifindex: interfaceOf(one) }),
  },
  {
    option: OPTION.IP_PKTINFO,
    type: IP_PKTINFO,
    content: (one) => {
      const ip = ipBytes(one.to.ip, AF_INET);
      return ifVersion(4, one, in_pktinfo.encode({ ipi_ifindex: interfaceOf(one), ipi_spec_dst: ip, ipi_addr: ip }));
    },
  },
  { option: OPTION.IP_RECVTTL, type: IP_TTL, content: (one) => ifVersion(4, one, intBytes(64)) },
  { option: OPTION.IP_RECVTOS, type: IP_TOS, content: (one) => ifVersion(4, one, Buffer.alloc(1)) },
  { option: OPTION.IPV6_RECVHOPLIMIT, type: IPV6_HOPLIMIT, content: (one) => ifVersion(6, one, intBytes(64)) },
  { option: OPTION.IPV6_RECVTCLASS, type: IPV6_TCLASS, content: (one) => ifVersion(6, one, intBytes(0)) },
];

/** Fills the control buffer of `recvmsg` with what the socket has asked for. Returns MSG_CTRUNC if something had no room, or 0. */
export function giveControlMessages({ memory }: Thread, messageAt: number, socket: Socket, datagram: Arrived): number {
  const address = memory.get(msghdr.msg_control, messageAt);
  const room = memory.get(msghdr.msg_controllen, messageAt);
  let size = 0;
  let flags = 0;
  for (const { option, type, content } of offers) {
    const data = socket.options.isOn(option) ? content(datagram, socket) : null;
    if (data === null) continue;
    const length = headBytes + data.length;
    if (size + length > room) flags = MSG_CTRUNC;
    else {
      const head = cmsghdr.encode({ cmsg_len: length, cmsg_level: Number.parseInt(option, 10), cmsg_type: type });
      memory.write(address + size, Buffer.concat([head, data]));
      size = Math.min(room, size + padded(length));
    }
  }
  memory.set(msghdr.msg_controllen, messageAt, size);
  return flags;
}

/** The source address that a `sendmsg` names; null: none. Other control messages change nothing that a program could see. @throws Refusal */
export function chosenSource(thread: Thread, messageAt: number): number | null {
  const { memory } = thread;
  const size = Math.min(memory.get(msghdr.msg_controllen, messageAt), controlBytesMax);
  let rest = memory.read(memory.get(msghdr.msg_control, messageAt), Math.max(0, size));
  let ip = 0;
  while (rest.length >= headBytes && cmsghdr.cmsg_len.get(rest) >= headBytes) {
    const kind = `${cmsghdr.cmsg_level.get(rest)}/${cmsghdr.cmsg_type.get(rest)}`;
    const data = rest.subarray(headBytes, cmsghdr.cmsg_len.get(rest));
    if (kind === OPTION.UDP_SEGMENT) throw thread.refusal('uses UDP_SEGMENT, which is not simulated');
    if (kind === OPTION.IP_PKTINFO && data.length >= in_pktinfo.ipi_addr.offset)
      ip = ipIn(in_pktinfo.ipi_spec_dst.slice(data));
    if (kind === OPTION.IPV6_PKTINFO && data.length >= in6_pktinfo.ipi6_ifindex.offset)
      ip = ipIn(in6_pktinfo.ipi6_addr.slice(data));
    rest = rest.subarray(padded(cmsghdr.cmsg_len.get(rest)));
  }
  return isAny(ip) ? null : ip;
}

function padded(size: number): number {
  return 8 * Math.ceil(size / 8);
}
