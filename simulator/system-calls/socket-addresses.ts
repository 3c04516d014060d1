/** The addresses that programs give to their TCP and UDP sockets. A number in place of an address is a negated error number. */

import { AF_INET, AF_INET6, ERRNO } from '#simulator/tracer/constants';
import { sockaddr_in, sockaddr_in6 } from '#simulator/tracer/structures';
import { type Address, IPV6, ipOf, isAny, isIpv6, isLoopback, loopback, readAddress } from '../network/addresses.ts';
import { gatewayAddress } from '../network/host-address.ts';
import type { Socket } from '../network/socket.ts';
import { OPTION } from '../network/socket-options.ts';
import type { Thread } from '../processes/thread.ts';

const gateway = ipOf(gatewayAddress);

export type Named = Readonly<{ addressAt: number; addressSize: number }>;

/** `allowsIpv4`: also if the socket is of IPv6. */
export function addressAt(
  thread: Thread,
  named: Named,
  { family }: Socket,
  allowsIpv4: boolean = false,
): Address | number {
  const read = readAddress(thread, named.addressAt);
  const given = read.family || AF_INET; // old programs leave it at 0
  const isAllowed = given === family || (given === AF_INET && allowsIpv4);
  if (
    named.addressSize <
    ((isAllowed ? given : family) === AF_INET6 ? sockaddr_in6.sin6_scope_id.offset : sockaddr_in.sizeof)
  )
    return -ERRNO.EINVAL;
  return isAllowed ? read.address : -ERRNO.EAFNOSUPPORT;
}

/** For `connect`, and for a datagram. */
export function destinationAt(thread: Thread, named: Named, socket: Socket): Address | number {
  const address = addressAt(thread, named, socket, socket.inbox !== null);
  if (typeof address === 'number') return address;
  const ip = address.ip === IPV6.ANY ? IPV6.LOOPBACK : address.ip || loopback;
  const own = socket.boundIp ?? socket.address.ip;
  const isOtherVersion =
    own === IPV6.ANY ? !isIpv6(ip) && socket.options.isOn(OPTION.IPV6_V6ONLY) : isIpv6(own) !== isIpv6(ip);
  if (ip === IPV6.OTHER || isOtherVersion) return -ERRNO.ENETUNREACH;
  const leavesHost = !isLoopback(ip) && ip !== socket.host.ip;
  if (socket.host.hasOwnLoopback && !isAny(own) && isLoopback(own) && leavesHost) return -ERRNO.EINVAL;
  return ip === gateway ? publishedAt(thread, address.port) : { ip, port: address.port };
}

function publishedAt({ world }: Thread, port: number): Address | number {
  for (const { name, ip } of world.nodes) {
    const own = world.request.networks?.[name]?.published?.[port];
    if (own !== undefined) return { ip, port: own };
  }
  return -ERRNO.ECONNREFUSED;
}
