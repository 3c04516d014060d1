/** `setsockopt` and `getsockopt`. */
import { type Arguments, NativeBuffer, syscall } from '#simulator/tracer';
import {
  AF_INET6,
  AF_NETLINK,
  ERRNO,
  IPPROTO_TCP,
  IPPROTO_UDP,
  MCAST_JOIN_GROUP,
  MCAST_JOIN_SOURCE_GROUP,
  SOCK_DGRAM,
  SOCK_STREAM,
  SOL_IP,
  SOL_IPV6,
  SYS,
} from '#simulator/tracer/constants';
import { ucred } from '#simulator/tracer/structures';
import { multicastRefusal } from '../network/datagrams.ts';
import type { Socket } from '../network/socket.ts';
import { intBytes, OPTION } from '../network/socket-options.ts';
import { withBuffer } from '../network/unix-sockets.ts';
import type { Descriptor } from '../processes/descriptor.ts';
import type { Thread } from '../processes/thread.ts';
import { answerMissing } from './handlers.ts';
import { takeError } from './socket-errors.ts';

const optionBytesMax = 256;
/** A `ucred` and its size. */
const peer = new NativeBuffer(ucred.sizeof + 4);

/** Storing these would promise something that never happens. Programs do without them, as on an older kernel. */
const missing: ReadonlyMap<string, string> = new Map(
  (
    [
      'SO_ORIGINAL_DST',
      'SO_TIMESTAMPING',
      'SO_ZEROCOPY',
      'TCP_ULP',
      'TCP_ZEROCOPY_RECEIVE',
      'UDP_CORK',
      'UDP_SEGMENT',
      'UDP_GRO',
    ] as const
  ).map((name) => [OPTION[name], name]),
);
const joins: readonly string[] = [
  OPTION.IP_ADD_MEMBERSHIP,
  OPTION.IP_ADD_SOURCE_MEMBERSHIP,
  OPTION.IPV6_JOIN_GROUP,
  ...[SOL_IP, SOL_IPV6].flatMap((level) => [`${level}/${MCAST_JOIN_GROUP}`, `${level}/${MCAST_JOIN_SOURCE_GROUP}`]),
];

export function setOption(thread: Thread, args: Arguments<'setsockopt'>, socket: Socket, { copy }: Descriptor): void {
  const { options, inbox, isBound, end } = socket;
  const option = optionOf(thread, args, socket);
  if (option === null) return;
  if (joins.includes(option)) throw multicastRefusal(thread);
  if (option === OPTION.IPV6_V6ONLY && isBound) return thread.answer(-ERRNO.EINVAL);
  thread.answer(
    options.set(option, thread.memory.read(args.valueAt, Math.max(0, Math.min(args.size, optionBytesMax)))),
  );
  if (option === OPTION.SO_SNDBUF && inbox === null) withBuffer(copy, options.number(option));
  end?.timeouts.review();
}

export function getOption(thread: Thread, args: Arguments<'getsockopt'>, socket: Socket, descriptor: Descriptor): void {
  const { memory } = thread;
  const option = optionOf(thread, args, socket);
  if (option === null) return;
  const size = memory.readInt(args.sizeAt);
  if (size < 0) return thread.answer(-ERRNO.EINVAL);
  const value = valueOf(socket, descriptor, option).subarray(0, size);
  memory.write(args.valueAt, value);
  memory.writeInt(args.sizeAt, value.length);
  thread.answer(0);
}

/** For SO_PEERCRED of a unix socket. The kernel knows the process at the other end, but only the supervisor knows its user. */
export function givePeerUser(
  thread: Thread,
  { descriptor, level, option, valueAt, sizeAt }: Arguments<'getsockopt'>,
): void {
  const { memory, world, process } = thread;
  if (`${level}/${option}` !== OPTION.SO_PEERCRED || thread.execute() < 0 || memory.readInt(sizeAt) < ucred.sizeof)
    return;
  // The program gets the id 0 for a process of another container, so the supervisor asks again.
  peer.bytes.writeInt32LE(ucred.sizeof, ucred.sizeof);
  syscall(SYS.getsockopt, thread.copyOf(descriptor), level, option, peer.address, peer.address + ucred.sizeof);
  const pid = ucred.pid.get(peer.bytes);
  if (pid === 0) return; // it is not connected
  const { user, group } = (world.hosts.map(({ processes }) => processes.get(pid)).find(Boolean) ?? process).user;
  memory.write(valueAt, ucred.encode({ pid: memory.get(ucred.pid, valueAt), uid: user[1], gid: group[1] }));
}

/** Null: the socket has no such option, and the call has its answer. */
function optionOf(thread: Thread, args: Arguments<'getsockopt setsockopt'>, socket: Socket): string | null {
  const { level } = args;
  const option = `${level}/${args.option}`;
  const isForeign = level === SOL_IPV6 ? socket.family !== AF_INET6 : level === IPPROTO_TCP && socket.inbox !== null;
  const name = missing.get(option);
  if (isForeign) thread.answer(-ERRNO.ENOPROTOOPT);
  else if (name !== undefined) answerMissing(thread, `the socket option ${name}`, 'ENOPROTOOPT');
  else return option;
  return null;
}

function valueOf(socket: Socket, descriptor: Descriptor, option: string): Buffer {
  const { inbox, family, queue, options } = socket;
  if (option === OPTION.SO_ERROR) {
    const error = inbox?.takeError(descriptor.copy) ?? takeError(socket, descriptor);
    if (error !== 0) socket.host.costs.failedCalls += 1; // a non-blocking `connect` fails in this way
    return intBytes(error);
  }
  if (option === OPTION.TCP_INFO) return Buffer.alloc(optionBytesMax).fill(socket.state, 0, 1);
  const facts: Readonly<Record<string, number>> = {
    [OPTION.SO_TYPE]: inbox === null ? SOCK_STREAM : SOCK_DGRAM,
    [OPTION.SO_ACCEPTCONN]: queue === null ? 0 : 1,
    [OPTION.SO_PROTOCOL]: family === AF_NETLINK ? 0 : inbox === null ? IPPROTO_TCP : IPPROTO_UDP,
    [OPTION.SO_DOMAIN]: family,
  };
  const fact = facts[option];
  return fact === undefined ? (options.bytes(option) ?? Buffer.alloc(optionBytesMax)) : intBytes(fact);
}
