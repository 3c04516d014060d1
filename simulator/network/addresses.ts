/** Addresses as numbers, and `struct sockaddr` in the memory of a program. */
import type { Arguments } from '#simulator/tracer';
import { AF_INET, AF_INET6, AF_NETLINK } from '#simulator/tracer/constants';
import { sockaddr, sockaddr_in, sockaddr_in6, sockaddr_nl } from '#simulator/tracer/structures';
import type { Host } from '../machine/host.ts';
import type { Thread } from '../processes/thread.ts';

/** `ip`: an IPv4 address, also if the program has mapped it into IPv6; or one of `IPV6`. */
export type Address = Readonly<{ ip: number; port: number }>;

export const loopback = 0x7f000001;

/** A host has IPv6 only on its loopback interface, so these are all that matter: `::`, `::1`, a multicast address, and any other. */
export const IPV6 = { ANY: -1, LOOPBACK: -2, MULTICAST: -3, OTHER: -4 } as const;

/** Of the subnet of a host. */
export const prefixBits = 16;
export const hostBits: number = 2 ** (32 - prefixBits) - 1;

export function isIpv6(ip: number): boolean {
  return ip < 0;
}

export function isAny(ip: number): boolean {
  return ip === 0 || ip === IPV6.ANY;
}

export function isLoopback(ip: number): boolean {
  return ip === IPV6.LOOPBACK || ip >>> 24 === 127;
}

/** Whether it is for multicast or broadcast. */
export function isGroup(ip: number, host: Host): boolean {
  return ip === IPV6.MULTICAST || ip >= 0xe0000000 || ip === (host.ip | hostBits) >>> 0;
}

/** The address that a socket of `host` has when it sends to `to`, unless it is bound to one. */
export function sourceFor(host: Host, to: number): number {
  return isIpv6(to) ? IPV6.LOOPBACK : isLoopback(to) ? loopback : host.ip;
}

export function ipOf(text: string): number {
  return text.split('.').reduce((ip, part) => 256 * ip + Number(part), 0);
}

/** The reverse of `ipOf`. */
export function ipText(ip: number): string {
  return ipBytes(ip, AF_INET).join('.');
}

export function addressText({ ip, port }: Address): string {
  if (isIpv6(ip)) return ip === IPV6.LOOPBACK ? `[::1]:${port}` : `port ${port} of an IPv6 address`;
  return `${ipText(ip)}:${port}`;
}

/** A `struct in_addr`, or a `struct in6_addr`. */
export function ipBytes(ip: number, family: number): Buffer {
  const bytes = Buffer.allocUnsafe(16).fill(0);
  if (!isIpv6(ip)) bytes.fill(0xff, 10, 12).writeUInt32BE(ip, 12);
  else if (ip === IPV6.LOOPBACK) bytes.writeUInt8(1, 15);
  return family === AF_INET6 ? bytes : bytes.subarray(12);
}

/** The reverse of `ipBytes`. */
export function ipIn(bytes: Buffer): number {
  const last = bytes.readUInt32BE(bytes.length - 4);
  const start = bytes.subarray(0, -4).toString('hex');
  if (/^(?:0{20}ffff)?$/.test(start)) return last;
  if (/^0+$/.test(start) && last <= 1) return last === 0 ? IPV6.ANY : IPV6.LOOPBACK;
  return start.startsWith('ff') ? IPV6.MULTICAST : IPV6.OTHER;
}

export function familyAt({ memory }: Thread, at: number): number {
  return memory.get(sockaddr.sa_family, at);
}

export function readAddress({ memory }: Thread, at: number): Readonly<{ family: number; address: Address }> {
  const { bytes } = memory.peek(at, sockaddr_in6.sin6_scope_id.offset);
  const family = sockaddr.sa_family.get(bytes);
  const address =
    family === AF_INET6
      ? { ip: ipIn(sockaddr_in6.sin6_addr.slice(bytes)), port: sockaddr_in6.sin6_port.get(bytes) }
      : { ip: bytes.readUInt32BE(sockaddr_in.sin_addr.offset), port: sockaddr_in.sin_port.get(bytes) };
  return { family, address };
}

/** A `struct sockaddr`. In netlink, the port is the id of the socket. */
export function addressBytes({ ip, port }: Address, family: number): Buffer {
  if (family === AF_NETLINK) return sockaddr_nl.encode({ nl_family: family, nl_pid: port });
  return family === AF_INET6
    ? sockaddr_in6.encode({ sin6_family: family, sin6_port: port, sin6_addr: ipBytes(ip, family) })
    : sockaddr_in.encode({ sin_family: family, sin_port: port, sin_addr: ipBytes(ip, family) });
}

/** Fills the result of `accept`, `getsockname` or `recvfrom`. */
export function giveAddress(
  { memory }: Thread,
  { addressAt, addressSizeAt }: Pick<Arguments<'accept'>, 'addressAt' | 'addressSizeAt'>,
  bytes: Buffer,
): void {
  if (addressAt === 0) return;
  memory.write(addressAt, bytes.subarray(0, Math.max(0, memory.readInt(addressSizeAt))));
  memory.writeInt(addressSizeAt, bytes.length);
}
