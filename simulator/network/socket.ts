import { AF_INET6, TCP_CLOSE, TCP_ESTABLISHED, TCP_LISTEN, TCP_SYN_SENT } from '#simulator/tracer/constants';
import type { Host } from '../machine/host.ts';
import { type Address, IPV6, isIpv6 } from './addresses.ts';
import type { ConnectionEnd } from './connection-end.ts';
import type { Inbox } from './inbox.ts';
import { OPTION, SocketOptions } from './socket-options.ts';

/** What the supervisor knows about a socket of a program: TCP, UDP or netlink. */
export class Socket {
  readonly host: Host;
  readonly family: number;
  /** Null: it is for TCP. */
  readonly inbox: Inbox | null;
  /** The address that it is bound to, or that of its connection. */
  address: Address;
  /** The address that it has from `bind`, from `listen`, or for its first datagram; null: none. */
  boundIp: number | null = null;
  options: SocketOptions;
  /** UDP: the address that `connect` has named. */
  peer: Address | null = null;
  /** TCP: null if it is not connected. */
  end: ConnectionEnd | null = null;
  /** TCP: whether `connect` has reported to the program how the handshake ended. */
  hasResult = false;
  /** TCP: the connections that wait for `accept`; null: it does not listen. */
  queue: ConnectionEnd[] | null = null;
  backlog = 0;
  /** The number of copies that the supervisor has of it. While there is one, it is open. */
  copies = 0;

  constructor(host: Host, family: number, inbox: Inbox | null) {
    this.host = host;
    this.options = new SocketOptions(host.sysctls);
    this.family = family;
    this.inbox = inbox;
    this.address = { ip: family === AF_INET6 ? IPV6.ANY : 0, port: 0 };
  }

  get isBound(): boolean {
    return this.boundIp !== null;
  }

  /** As in `tcpi_state` of TCP_INFO. */
  get state(): number {
    const { end, queue, peer } = this;
    if (queue !== null) return TCP_LISTEN;
    if (end === null || end.isClosed) return peer === null ? TCP_CLOSE : TCP_ESTABLISHED;
    return end.isEstablished ? TCP_ESTABLISHED : TCP_SYN_SENT;
  }

  /** Whether it takes the packets for `ip` if it is bound to `own`. */
  covers(own: number, ip: number): boolean {
    if (own === IPV6.ANY) return isIpv6(ip) || !this.options.isOn(OPTION.IPV6_V6ONLY);
    return own === ip || (own === 0 && !isIpv6(ip));
  }
}
