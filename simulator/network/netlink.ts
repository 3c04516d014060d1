/** The kernel's side of a `NETLINK_ROUTE` socket, as in rtnetlink(7). It tells about interfaces, addresses and routes, and changes nothing. */

import {
  AF_INET,
  AF_INET6,
  ERRNO,
  IF_OPER_UP,
  IFA_ADDRESS,
  IFA_BROADCAST,
  IFA_F_PERMANENT,
  IFA_LABEL,
  IFA_LOCAL,
  IFLA_ADDRESS,
  IFLA_BROADCAST,
  IFLA_IFNAME,
  IFLA_MTU,
  IFLA_OPERSTATE,
  IFLA_TXQLEN,
  NLM_F_ACK,
  NLM_F_DUMP,
  NLM_F_MULTI,
  NLMSG_DONE,
  NLMSG_ERROR,
  RT_SCOPE_HOST,
  RT_SCOPE_LINK,
  RT_SCOPE_UNIVERSE,
  RT_TABLE_MAIN,
  RTA_DST,
  RTA_GATEWAY,
  RTA_OIF,
  RTA_PREFSRC,
  RTA_TABLE,
  RTM_GETADDR,
  RTM_GETLINK,
  RTM_GETROUTE,
  RTM_NEWLINK,
  RTN_UNICAST,
  RTPROT_KERNEL,
} from '#simulator/tracer/constants';
import { ifaddrmsg, ifinfomsg, nlmsgerr, nlmsghdr, rtattr, rtgenmsg, rtmsg } from '#simulator/tracer/structures';
import type { Host } from '../machine/host.ts';
import { IPV6, ipBytes, ipIn, isIpv6, isLoopback } from './addresses.ts';
import { broadcastOf, type Interface, interfacesOf, maskOf } from './interfaces.ts';
import { intBytes } from './socket-options.ts';

const headerBytes = nlmsghdr.sizeof;
/** The answer to an `RTM_GET…` is the `RTM_NEW…`, whose number is lower by so much. */
const answerDistance = RTM_GETLINK - RTM_NEWLINK;

type Attributes = Readonly<Record<number, Buffer>>;

/** The datagrams that answer the requests in `bytes`. `id`: that of the socket. */
export function netlinkAnswers(host: Host, id: number, bytes: Buffer): readonly Buffer[] {
  const size = bytes.length < headerBytes ? 0 : nlmsghdr.nlmsg_len.get(bytes);
  if (size < headerBytes || size > bytes.length) return [];
  const type = nlmsghdr.nlmsg_type.get(bytes);
  const flags = nlmsghdr.nlmsg_flags.get(bytes);
  const body = Buffer.concat([bytes.subarray(headerBytes, size)], Math.max(size - headerBytes, ifinfomsg.sizeof));
  const message = (kind: number, bits: number, content: Buffer): Buffer =>
    Buffer.concat([
      nlmsghdr.encode({
        nlmsg_len: headerBytes + content.length,
        nlmsg_type: kind,
        nlmsg_flags: bits,
        nlmsg_seq: nlmsghdr.nlmsg_seq.get(bytes),
        nlmsg_pid: id,
      }),
      content,
    ]);
  const status = (error: number): Buffer =>
    message(NLMSG_ERROR, 0, nlmsgerr.encode({ error: -error, msg: bytes.subarray(0, headerBytes) }));
  const answers: Buffer[] = [];
  if (type % 4 !== RTM_GETLINK % 4) answers.push(status(ERRNO.EPERM));
  else if ((flags & NLM_F_DUMP) !== 0) {
    const entries = listOf(host, type, rtgenmsg.rtgen_family.get(body)).map((entry) =>
      message(type - answerDistance, NLM_F_MULTI, entry),
    );
    if (entries.length > 0) answers.push(Buffer.concat(entries));
    answers.push(message(NLMSG_DONE, NLM_F_MULTI, intBytes(0)));
  } else {
    const entry = entryOf(host, type, body);
    answers.push(typeof entry === 'number' ? status(entry) : message(type - answerDistance, 0, entry));
    if (typeof entry !== 'number' && (flags & NLM_F_ACK) !== 0) answers.push(status(0));
  }
  return [...answers, ...netlinkAnswers(host, id, bytes.subarray(padded(size)))];
}

function listOf(host: Host, type: number, family: number): readonly Buffer[] {
  const [local, ethernet] = interfacesOf(host);
  if (type === RTM_GETLINK) return [link(local), link(ethernet)];
  const subnet = (ethernet.ip & maskOf(ethernet)) >>> 0;
  // The last address is the least likely to be that of a node.
  const gateway = { [RTA_GATEWAY]: ipBytes(broadcastOf(ethernet) - 1, AF_INET) };
  const lists: Readonly<Record<number, readonly Buffer[]>> = {
    [RTM_GETADDR]: [address(local), address(ethernet), address({ ...local, ip: IPV6.LOOPBACK, prefixBits: 128 })],
    [RTM_GETROUTE]: [route(ethernet, 0, gateway), route(ethernet, ethernet.prefixBits, towards(subnet, ethernet))],
  };
  return (lists[type] ?? []).filter((entry) => family === 0 || rtgenmsg.rtgen_family.get(entry) === family);
}

/** One entry, or an error number. */
function entryOf(host: Host, type: number, body: Buffer): Buffer | number {
  const [local, ethernet] = interfacesOf(host);
  if (type === RTM_GETLINK) {
    const wanted = attributeIn(body.subarray(ifinfomsg.sizeof), IFLA_IFNAME)?.toString().split('\0')[0];
    const found = [local, ethernet].find(
      ({ index, name }) => index === ifinfomsg.ifi_index.get(body) || name === wanted,
    );
    return found === undefined ? ERRNO.ENODEV : link(found);
  }
  if (type !== RTM_GETROUTE) return ERRNO.EOPNOTSUPP;
  const wanted = attributeIn(body.subarray(rtmsg.sizeof), RTA_DST) ?? intBytes(0);
  const ip = wanted.length < 4 ? 0 : ipIn(wanted);
  const through = isLoopback(ip) ? local : ethernet;
  return isIpv6(ip) ? ERRNO.ENETUNREACH : route(through, 32, towards(ip, through));
}

/** A `struct ifinfomsg`. */
function link({ name, index, flags, type, mtu, mac }: Interface): Buffer {
  return withAttributes(ifinfomsg.encode({ ifi_type: type, ifi_index: index, ifi_flags: flags }), {
    [IFLA_ADDRESS]: mac,
    [IFLA_BROADCAST]: Buffer.alloc(6, mac[0] === 0 ? 0 : 0xff),
    [IFLA_IFNAME]: Buffer.from(`${name}\0`),
    [IFLA_MTU]: intBytes(mtu),
    [IFLA_TXQLEN]: intBytes(1000),
    [IFLA_OPERSTATE]: Buffer.from([IF_OPER_UP]),
  });
}

/** A `struct ifaddrmsg`. */
function address(one: Interface): Buffer {
  const { ip, name, index, prefixBits } = one;
  const family = isIpv6(ip) ? AF_INET6 : AF_INET;
  const scope = isLoopback(ip) ? RT_SCOPE_HOST : RT_SCOPE_UNIVERSE;
  const head = ifaddrmsg.encode({
    ifa_family: family,
    ifa_prefixlen: prefixBits,
    ifa_flags: IFA_F_PERMANENT,
    ifa_scope: scope,
    ifa_index: index,
  });
  return withAttributes(head, {
    [IFA_ADDRESS]: ipBytes(ip, family),
    ...(!isIpv6(ip) && { [IFA_LOCAL]: ipBytes(ip, family), [IFA_LABEL]: Buffer.from(`${name}\0`) }),
    ...(!isLoopback(ip) && { [IFA_BROADCAST]: ipBytes(broadcastOf(one), family) }),
  });
}

/** A `struct rtmsg`. */
function route({ index }: Interface, prefixBits: number, more: Attributes): Buffer {
  const scope = prefixBits === 0 ? RT_SCOPE_UNIVERSE : RT_SCOPE_LINK;
  const head = rtmsg.encode({
    rtm_family: AF_INET,
    rtm_dst_len: prefixBits,
    rtm_table: RT_TABLE_MAIN,
    rtm_protocol: RTPROT_KERNEL,
    rtm_scope: scope,
    rtm_type: RTN_UNICAST,
  });
  return withAttributes(head, {
    [RTA_TABLE]: intBytes(RT_TABLE_MAIN),
    [RTA_OIF]: intBytes(index),
    ...more,
  });
}

function towards(ip: number, from: Interface): Attributes {
  return { [RTA_DST]: ipBytes(ip, AF_INET), [RTA_PREFSRC]: ipBytes(from.ip, AF_INET) };
}

function withAttributes(head: Buffer, attributes: Attributes): Buffer {
  const parts = Object.entries(attributes).map(([type, value]) => {
    const size = rtattr.sizeof + value.length;
    return Buffer.concat([rtattr.encode({ rta_len: size, rta_type: Number(type) }), value], padded(size));
  });
  return Buffer.concat([head, ...parts]);
}

function attributeIn(bytes: Buffer, type: number): Buffer | undefined {
  const size = bytes.length < rtattr.sizeof ? 0 : rtattr.rta_len.get(bytes);
  if (size < rtattr.sizeof) return undefined;
  return rtattr.rta_type.get(bytes) === type
    ? bytes.subarray(rtattr.sizeof, size)
    : attributeIn(bytes.subarray(padded(size)), type);
}

function padded(size: number): number {
  return 4 * Math.ceil(size / 4);
}
