/** The addresses that programs give to their TCP and UDP sockets. A number in place of an address is a negated error number. */
import { ERROR, FAMILY } from '../linux.ts';
import {
  type Address,
  familyAt,
  IPV6,
  ipOf,
  isAny,
  isIpv6,
  isLoopback,
  loopback,
  readAddress,
} from '../network/addresses.ts';
import { gatewayAddress } from '../network/host-address.ts';
import type { Socket } from '../network/socket.ts';
import { OPTION } from '../network/socket-options.ts';
import type { Thread } from '../processes/thread.ts';

export type Named = Readonly<{ addressAt: number; addressSize: number }>;

/** For `bind`. */
export function addressAt(thread: Thread, named: Named, { family, inbox }: Socket): Address | number {
  const given = familyAt(thread, named.addressAt) || FAMILY.INET; // old programs leave it at 0
  const isAllowed = given === family || (given === FAMILY.INET && inbox !== null && thread.callName !== 'bind');
  if (named.addressSize < ((isAllowed ? given : family) === FAMILY.INET6 ? 24 : 16)) return -ERROR.EINVAL;
  return isAllowed ? readAddress(thread, named.addressAt) : -ERROR.EAFNOSUPPORT;
}

/** For `connect`, and for a datagram. */
export function destinationAt(thread: Thread, named: Named, socket: Socket): Address | number {
  const address = addressAt(thread, named, socket);
  if (typeof address === 'number') return address;
  const ip = address.ip === IPV6.ANY ? IPV6.LOOPBACK : address.ip || loopback;
  const own = socket.boundIp ?? socket.address.ip;
  const isOtherVersion =
    own === IPV6.ANY ? !isIpv6(ip) && socket.options.isOn(OPTION.IPV6_ONLY) : isIpv6(own) !== isIpv6(ip);
  if (ip === IPV6.OTHER || isOtherVersion) return -ERROR.ENETUNREACH;
  const leavesHost = !isLoopback(ip) && ip !== socket.host.ip;
  if (socket.host.hasOwnLoopback && !isAny(own) && isLoopback(own) && leavesHost) return -ERROR.EINVAL;
  return ip === ipOf(gatewayAddress) ? publishedAt(thread, address.port) : { ip, port: address.port };
}

function publishedAt({ world }: Thread, port: number): Address | number {
  for (const { name, ip } of world.nodes) {
    const own = world.request.networks?.[name]?.published?.[port];
    if (own !== undefined) return { ip, port: own };
  }
  return -ERROR.ECONNREFUSED;
}
