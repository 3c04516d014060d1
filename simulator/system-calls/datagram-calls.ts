/** The calls on UDP and netlink sockets. The supervisor answers all of them. */
import { type AnyArguments, type Arguments, lengthOf, spansOf } from '#simulator/tracer';
import {
  AF_INET,
  AF_INET6,
  AF_NETLINK,
  AF_UNSPEC,
  ERRNO,
  MSG_DONTWAIT,
  MSG_MORE,
  MSG_PEEK,
  MSG_TRUNC,
  UIO_MAXIOV,
} from '#simulator/tracer/constants';
import { mmsghdr, msghdr } from '#simulator/tracer/structures';
import { type Address, addressBytes, familyAt, giveAddress, isAny, isGroup, sourceFor } from '../network/addresses.ts';
import { multicastRefusal, sendDatagram } from '../network/datagrams.ts';
import type { Inbox } from '../network/inbox.ts';
import { netlinkAnswers } from '../network/netlink.ts';
import type { Socket } from '../network/socket.ts';
import type { Descriptor } from '../processes/descriptor.ts';
import type { Thread } from '../processes/thread.ts';
import { chosenSource, giveControlMessages } from './control-messages.ts';
import { destinationAt } from './socket-addresses.ts';
import { streamWait } from './stream-wait.ts';

/** A UDP or netlink socket, with the descriptor that a call has named. */
export type DatagramSocket = Readonly<{ socket: Socket; inbox: Inbox; descriptor: Descriptor }>;

const dataBytesMax = { [AF_INET]: 65_507, [AF_INET6]: 65_527 } as const;
const kernel: Address = { ip: 0, port: 0 };

/** Null: it is another kind of descriptor. */
export function datagramSocket({ world }: Thread, descriptor: Descriptor | null): DatagramSocket | null {
  const socket = world.network.socketOf(descriptor);
  return descriptor !== null && socket?.inbox ? { socket, inbox: socket.inbox, descriptor } : null;
}

/** `connect` only chooses the addresses, so programs use it to learn their own. */
export function connectDatagrams(thread: Thread, args: Arguments<'connect'>, own: DatagramSocket): number {
  const { socket } = own;
  if (socket.family === AF_NETLINK) return 0;
  if (familyAt(thread, args.addressAt) === AF_UNSPEC) {
    socket.peer = null;
    socket.address = { ...socket.address, ip: socket.boundIp ?? socket.address.ip };
    return 0;
  }
  const to = destinationAt(thread, args, socket);
  if (typeof to === 'number') return to;
  const from = sourceOf(own, to);
  if (typeof from === 'number') return from;
  [socket.address, socket.peer] = [from, to];
  return 0;
}

/** For all calls that write. A socket always has room. */
export function sendDatagrams(thread: Thread, own: DatagramSocket): void {
  thread.answer(forMessages(thread, (message) => sendOne(thread, message, own)));
}

/** For all calls that read. `recvmmsg` waits only for its first datagram. */
export function receiveDatagrams(thread: Thread, own: DatagramSocket): void {
  const { inbox, descriptor } = own;
  const { flags = 0 } = thread.args;
  const take = (ifEmpty: number): void => {
    const error = inbox.takeError(descriptor.copy);
    if (error !== 0 || inbox.next === undefined) thread.answer(error === 0 ? ifEmpty : -error);
    else thread.answer(forMessages(thread, (message) => receiveOne(thread, message, own)));
  };
  if (inbox.next !== undefined || (flags & MSG_DONTWAIT) !== 0 || !descriptor.blocks) take(-ERRNO.EAGAIN);
  else thread.waitUntil(streamWait(thread, descriptor, 'in', () => take(0))); // only `shutdown` wakes it for nothing
}

/** Handles the message of a call, or those of `sendmmsg` and `recvmmsg`. Returns the result of the call. */
function forMessages({ args, memory }: Thread, handle: (message: AnyArguments) => number): number {
  const { listAt, count = 0 } = args;
  if (listAt === undefined) return handle(args);
  let done = 0;
  for (; done < Math.min(count >>> 0, UIO_MAXIOV); done += 1) {
    const messageAt = listAt + done * mmsghdr.sizeof;
    const result = handle({ messageAt });
    if (result < 0) return done === 0 ? result : done;
    memory.set(mmsghdr.msg_len, messageAt, result);
  }
  return done;
}

function sendOne(thread: Thread, message: AnyArguments, own: DatagramSocket): number {
  const { memory, host } = thread;
  const { socket, inbox, descriptor } = own;
  const { messageAt } = message;
  const spans = spansOf(memory, message);
  const size = lengthOf(spans);
  if (size < 0 || size > dataBytesMax[socket.family === AF_INET6 ? AF_INET6 : AF_INET]) return -ERRNO.EMSGSIZE;
  const parts = spans.map(({ address, length }) => memory.read(address, length));
  const data = parts.length === 1 ? (parts[0] as Buffer) : Buffer.concat(parts);
  if (socket.family === AF_NETLINK) {
    for (const answer of netlinkAnswers(host, socket.address.port, data))
      inbox.add({ from: kernel, to: socket.address, data: answer });
    return size;
  }
  // Each datagram would have to wait for the next write.
  if (((thread.args.flags ?? 0) & MSG_MORE) !== 0)
    throw thread.refusal('uses MSG_MORE with UDP, which is not simulated');
  const { addressAt = 0, addressSize = 0 } =
    messageAt === undefined
      ? message
      : { addressAt: memory.get(msghdr.msg_name, messageAt), addressSize: memory.get(msghdr.msg_namelen, messageAt) };
  const to = addressAt === 0 ? socket.peer : destinationAt(thread, { addressAt, addressSize }, socket);
  if (to === null || typeof to === 'number') return to ?? -ERRNO.EDESTADDRREQ;
  if (isGroup(to.ip, host)) throw multicastRefusal(thread);
  const from = to.port === 0 ? -ERRNO.EINVAL : sourceOf(own, to);
  if (typeof from === 'number') return from;
  const error = inbox.takeError(descriptor.copy);
  if (error !== 0) return -error;
  const ip = messageAt === undefined ? null : chosenSource(thread, messageAt);
  sendDatagram(thread, socket, { from: { ip: ip ?? from.ip, port: from.port }, to, data });
  return size;
}

/** Binds the socket if it has no port yet. Returns its address for `to`, or a negated error number. */
function sourceOf({ socket, descriptor }: DatagramSocket, to: Address): Address | number {
  const { host } = socket;
  if (!socket.isBound && host.world.network.udp.bind(socket, descriptor.copy, socket.address) !== 0)
    return -ERRNO.EAGAIN;
  const { ip, port } = socket.address;
  return { ip: isAny(ip) ? sourceFor(host, to.ip) : ip, port };
}

function receiveOne(thread: Thread, message: AnyArguments, { socket, inbox, descriptor }: DatagramSocket): number {
  const { memory } = thread;
  const { flags = 0 } = thread.args;
  const { messageAt } = message;
  const datagram = inbox.next;
  if (datagram === undefined) return -ERRNO.EAGAIN;
  const { data, from } = datagram;
  let size = 0;
  for (const { address, length } of spansOf(memory, message)) {
    const part = size === 0 && length >= data.length ? data : data.subarray(size, size + length);
    memory.write(address, part);
    size += part.length;
  }
  const { addressAt = 0, addressSizeAt = 0 } =
    messageAt === undefined
      ? message
      : { addressAt: memory.get(msghdr.msg_name, messageAt), addressSizeAt: messageAt + msghdr.msg_namelen.offset };
  if (addressAt !== 0) giveAddress(thread, { addressAt, addressSizeAt }, addressBytes(from, socket.family));
  if (messageAt !== undefined) {
    const lost = giveControlMessages(thread, messageAt, socket, datagram);
    memory.set(msghdr.msg_flags, messageAt, lost | (size < data.length ? MSG_TRUNC : 0));
  }
  if ((flags & MSG_PEEK) === 0) inbox.shift(descriptor.copy);
  return (flags & MSG_TRUNC) === 0 ? size : data.length;
}
