import { readSync, writeSync } from 'node:fs';
import { isIPv4, type Socket } from 'node:net';
import { orElse } from '#foundation';
import { missingForTracer } from '#simulator/tracer/availability';

export type ConnectionEnds = Pick<Socket, 'localAddress' | 'localPort' | 'remoteAddress' | 'remotePort'>;

/** The inode of the socket at the other end of a connection over IPv4 on this machine; `0`: its process has closed it; null: no answer. */
export type SocketLookup = (ends: ConnectionEnds) => string | null;

/** The numbers of sock_diag(7). The socket is SOCK_RAW, SOCK_NONBLOCK and SOCK_CLOEXEC. */
const netlink = { family: 16, type: 0x80803, protocol: 4, byFamily: 20, isRequest: 1 } as const;
/** A request and an answer have `struct nlmsghdr` before `struct inet_diag_req_v2` or `struct inet_diag_msg`. */
const requestBytes = 72;
const answerAt = { type: 4, state: 17, inode: 84 } as const;
const listening = 10;

/**
 * Asks the kernel for one connection, which takes microseconds. A reading of /proc/net/tcp walks its whole hash table, which takes
 * milliseconds even if it is empty. Node has no netlink sockets, so without the optional FFI package there is never an answer.
 */
export async function socketLookup(): Promise<SocketLookup> {
  const ffi = missingForTracer() === null ? await import('#simulator/tracer').catch(() => null) : null;
  if (ffi === null) return () => null;
  const { callNumber, syscall } = ffi;
  const answer = Buffer.alloc(1024);
  return (ends) => {
    const request = requestFor(ends);
    if (request === null) return null;
    const descriptor = syscall(callNumber('socket'), netlink.family, netlink.type, netlink.protocol);
    if (descriptor < 0) return null;
    // The kernel answers before the write returns.
    const sizeBytes = orElse(() => writeSync(descriptor, request) && readSync(descriptor, answer), 0);
    syscall(callNumber('close'), descriptor);
    if (sizeBytes < answerAt.inode + 4 || answer.readUInt16LE(answerAt.type) !== netlink.byFamily) return null;
    // If the connection is gone, the kernel gives a server that listens on the same port.
    return answer[answerAt.state] === listening ? null : String(answer.readUInt32LE(answerAt.inode));
  };
}

/** It also finds a socket of IPv6 that has mapped these addresses, as Java's do. Null: the connection is not one of IPv4, or is closed. */
function requestFor({ localAddress = '', localPort, remoteAddress = '', remotePort }: ConnectionEnds): Buffer | null {
  if (!isIPv4(localAddress) || !isIPv4(remoteAddress) || localPort === undefined || remotePort === undefined)
    return null;
  const request = Buffer.alloc(requestBytes);
  request.writeUInt32LE(requestBytes, 0);
  request.writeUInt16LE(netlink.byFamily, 4);
  request.writeUInt16LE(netlink.isRequest, 6);
  request.set([2, 6], 16); // AF_INET and IPPROTO_TCP
  request.fill(0xff, 20, 24); // any state
  request.writeUInt16BE(remotePort, 24);
  request.writeUInt16BE(localPort, 26);
  request.set(remoteAddress.split('.').map(Number), 28);
  request.set(localAddress.split('.').map(Number), 44);
  return request.fill(0xff, 64); // no cookie
}
