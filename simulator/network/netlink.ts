/** The kernel's side of a `NETLINK_ROUTE` socket, as in rtnetlink(7). It tells about interfaces, addresses and routes, and changes nothing. */
import { ERROR, FAMILY } from '../linux.ts';
import type { Host } from '../machine/host.ts';
import { IPV6, ipBytes, ipIn, isIpv6, isLoopback } from './addresses.ts';
import { broadcastOf, type Interface, interfacesOf, maskOf } from './interfaces.ts';
import { intBytes } from './socket-options.ts';

const headerBytes = 16;
/** The answer to a `GET_…` has the number that is lower by 2. */
const TYPE = { ERROR: 2, DONE: 3, GET_LINK: 18, GET_ADDRESS: 22, GET_ROUTE: 26 } as const;
const FLAG = { MULTI: 2, ACKNOWLEDGE: 4, DUMP: 0x300 } as const;
const OF_LINK = { ADDRESS: 1, BROADCAST: 2, NAME: 3, MTU: 4, QUEUE: 13, STATE: 16 } as const;
const OF_ADDRESS = { ADDRESS: 1, LOCAL: 2, LABEL: 3, BROADCAST: 4 } as const;
const OF_ROUTE = { DESTINATION: 1, INTERFACE: 4, GATEWAY: 5, SOURCE: 7, TABLE: 15 } as const;
const SCOPE = { UNIVERSE: 0, LINK: 253, HOST: 254 } as const;
const [STATE_UP, PERMANENT, MAIN_TABLE, BY_KERNEL, UNICAST] = [6, 0x80, 254, 2, 1];

type Attributes = Readonly<Record<number, Buffer>>;

/** The datagrams that answer the requests in `bytes`. `id`: that of the socket. */
export function netlinkAnswers(host: Host, id: number, bytes: Buffer): readonly Buffer[] {
  const size = bytes.length < headerBytes ? 0 : bytes.readUInt32LE(0);
  if (size < headerBytes || size > bytes.length) return [];
  const [type, flags] = [bytes.readUInt16LE(4), bytes.readUInt16LE(6)];
  const body = Buffer.concat([bytes.subarray(headerBytes, size)], Math.max(size - headerBytes, 16));
  const message = (kind: number, bits: number, content: Buffer): Buffer =>
    Buffer.concat([
      intBytes(headerBytes + content.length),
      intBytes(kind | (bits << 16)),
      bytes.subarray(8, 12),
      intBytes(id),
      content,
    ]);
  const status = (error: number): Buffer =>
    message(TYPE.ERROR, 0, Buffer.concat([intBytes(-error), bytes.subarray(0, headerBytes)]));
  const answers: Buffer[] = [];
  if (type % 4 !== TYPE.GET_LINK % 4) answers.push(status(ERROR.EPERM));
  else if ((flags & FLAG.DUMP) !== 0) {
    const entries = listOf(host, type, body.readUInt8(0)).map((entry) => message(type - 2, FLAG.MULTI, entry));
    if (entries.length > 0) answers.push(Buffer.concat(entries));
    answers.push(message(TYPE.DONE, FLAG.MULTI, intBytes(0)));
  } else {
    const entry = entryOf(host, type, body);
    answers.push(typeof entry === 'number' ? status(entry) : message(type - 2, 0, entry));
    if (typeof entry !== 'number' && (flags & FLAG.ACKNOWLEDGE) !== 0) answers.push(status(0));
  }
  return [...answers, ...netlinkAnswers(host, id, bytes.subarray(padded(size)))];
}

function listOf(host: Host, type: number, family: number): readonly Buffer[] {
  const [local, ethernet] = interfacesOf(host);
  if (type === TYPE.GET_LINK) return [link(local), link(ethernet)];
  const subnet = (ethernet.ip & maskOf(ethernet)) >>> 0;
  // The last address is the least likely to be that of a node.
  const gateway = { [OF_ROUTE.GATEWAY]: ipBytes(broadcastOf(ethernet) - 1, FAMILY.INET) };
  const lists: Readonly<Record<number, readonly Buffer[]>> = {
    [TYPE.GET_ADDRESS]: [address(local), address(ethernet), address({ ...local, ip: IPV6.LOOPBACK, prefixBits: 128 })],
    [TYPE.GET_ROUTE]: [route(ethernet, 0, gateway), route(ethernet, ethernet.prefixBits, towards(subnet, ethernet))],
  };
  return (lists[type] ?? []).filter((entry) => family === 0 || entry[0] === family);
}

/** One entry, or an error number. */
function entryOf(host: Host, type: number, body: Buffer): Buffer | number {
  const [local, ethernet] = interfacesOf(host);
  if (type === TYPE.GET_LINK) {
    const wanted = attributeIn(body.subarray(16), OF_LINK.NAME)?.toString().split('\0')[0];
    const found = [local, ethernet].find(({ index, name }) => index === body.readInt32LE(4) || name === wanted);
    return found === undefined ? ERROR.ENODEV : link(found);
  }
  if (type !== TYPE.GET_ROUTE) return ERROR.EOPNOTSUPP;
  const wanted = attributeIn(body.subarray(12), OF_ROUTE.DESTINATION) ?? intBytes(0);
  const ip = wanted.length < 4 ? 0 : ipIn(wanted);
  const through = isLoopback(ip) ? local : ethernet;
  return isIpv6(ip) ? ERROR.ENETUNREACH : route(through, 32, towards(ip, through));
}

/** A `struct ifinfomsg`. */
function link({ name, index, flags, type, mtu, mac }: Interface): Buffer {
  return withAttributes(Buffer.concat([type << 16, index, flags, 0].map(intBytes)), {
    [OF_LINK.ADDRESS]: mac,
    [OF_LINK.BROADCAST]: Buffer.alloc(6, mac[0] === 0 ? 0 : 0xff),
    [OF_LINK.NAME]: Buffer.from(`${name}\0`),
    [OF_LINK.MTU]: intBytes(mtu),
    [OF_LINK.QUEUE]: intBytes(1000),
    [OF_LINK.STATE]: Buffer.from([STATE_UP]),
  });
}

/** A `struct ifaddrmsg`. */
function address(one: Interface): Buffer {
  const { ip, name, index, prefixBits } = one;
  const family = isIpv6(ip) ? FAMILY.INET6 : FAMILY.INET;
  const scope = isLoopback(ip) ? SCOPE.HOST : SCOPE.UNIVERSE;
  return withAttributes(Buffer.from([family, prefixBits, PERMANENT, scope, ...intBytes(index)]), {
    [OF_ADDRESS.ADDRESS]: ipBytes(ip, family),
    ...(!isIpv6(ip) && { [OF_ADDRESS.LOCAL]: ipBytes(ip, family), [OF_ADDRESS.LABEL]: Buffer.from(`${name}\0`) }),
    ...(!isLoopback(ip) && { [OF_ADDRESS.BROADCAST]: ipBytes(broadcastOf(one), family) }),
  });
}

/** A `struct rtmsg`. */
function route({ index }: Interface, prefixBits: number, more: Attributes): Buffer {
  const scope = prefixBits === 0 ? SCOPE.UNIVERSE : SCOPE.LINK;
  const head = Buffer.from([FAMILY.INET, prefixBits, 0, 0, MAIN_TABLE, BY_KERNEL, scope, UNICAST, ...intBytes(0)]);
  return withAttributes(head, {
    [OF_ROUTE.TABLE]: intBytes(MAIN_TABLE),
    [OF_ROUTE.INTERFACE]: intBytes(index),
    ...more,
  });
}

function towards(ip: number, from: Interface): Attributes {
  return { [OF_ROUTE.DESTINATION]: ipBytes(ip, FAMILY.INET), [OF_ROUTE.SOURCE]: ipBytes(from.ip, FAMILY.INET) };
}

function withAttributes(head: Buffer, attributes: Attributes): Buffer {
  const parts = Object.entries(attributes).map(([type, value]) =>
    Buffer.concat([intBytes((4 + value.length) | (Number(type) << 16)), value], padded(4 + value.length)),
  );
  return Buffer.concat([head, ...parts]);
}

function attributeIn(bytes: Buffer, type: number): Buffer | undefined {
  const size = bytes.length < 4 ? 0 : bytes.readUInt16LE(0);
  if (size < 4) return undefined;
  return bytes.readUInt16LE(2) === type ? bytes.subarray(4, size) : attributeIn(bytes.subarray(padded(size)), type);
}

function padded(size: number): number {
  return 4 * Math.ceil(size / 4);
}
