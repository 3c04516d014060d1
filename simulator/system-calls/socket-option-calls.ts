/** `setsockopt` and `getsockopt`. */
import type { Arguments } from '#simulator/tracer';
import { ERROR, FAMILY } from '../linux.ts';
import { multicastRefusal } from '../network/datagrams.ts';
import { PROTOCOL, type Socket } from '../network/socket.ts';
import { intBytes, OPTION } from '../network/socket-options.ts';
import { SOCK_DGRAM, SOCK_STREAM, withBuffer } from '../network/unix-sockets.ts';
import type { Descriptor } from '../processes/descriptor.ts';
import type { Thread } from '../processes/thread.ts';
import { answerMissing } from './handlers.ts';
import { takeError } from './socket-errors.ts';

const optionBytesMax = 256;
const SOL_IPV6 = 41;

/** Storing these would promise something that never happens. Programs do without them, as on an older kernel. */
const missing: Readonly<Record<string, string>> = {
  '0/80': 'SO_ORIGINAL_DST',
  '1/37': 'SO_TIMESTAMPING',
  '1/60': 'SO_ZEROCOPY',
  '6/31': 'TCP_ULP',
  '6/35': 'TCP_ZEROCOPY_RECEIVE',
  '17/1': 'UDP_CORK',
  '17/103': 'UDP_SEGMENT',
  '17/104': 'UDP_GRO',
};
/** IP_ADD_MEMBERSHIP, IP_ADD_SOURCE_MEMBERSHIP, IPV6_JOIN_GROUP, MCAST_JOIN_GROUP and MCAST_JOIN_SOURCE_GROUP. */
const joins: readonly string[] = ['0/35', '0/39', '41/20', '0/42', '41/42', '0/46', '41/46'];

export function setOption(thread: Thread, args: Arguments<'setsockopt'>, socket: Socket, { copy }: Descriptor): void {
  const { options, inbox, isBound, end } = socket;
  const option = optionOf(thread, args, socket);
  if (option === null) return;
  if (joins.includes(option)) throw multicastRefusal(thread);
  if (option === OPTION.IPV6_ONLY && isBound) return thread.answer(-ERROR.EINVAL);
  thread.answer(
    options.set(option, thread.memory.read(args.valueAt, Math.max(0, Math.min(args.size, optionBytesMax)))),
  );
  if (option === OPTION.SEND_BUFFER && inbox === null) withBuffer(copy, options.number(option));
  end?.timeouts.review();
}

export function getOption(thread: Thread, args: Arguments<'getsockopt'>, socket: Socket, descriptor: Descriptor): void {
  const { memory } = thread;
  const option = optionOf(thread, args, socket);
  if (option === null) return;
  const size = memory.readInt(args.sizeAt);
  if (size < 0) return thread.answer(-ERROR.EINVAL);
  const value = valueOf(socket, descriptor, option).subarray(0, size);
  memory.write(args.valueAt, value);
  memory.writeInt(args.sizeAt, value.length);
  thread.answer(0);
}

/** For SO_PEERCRED of a unix socket. The kernel knows the process at the other end, but only the supervisor knows its user. */
export function givePeerUser(thread: Thread, { level, option, valueAt, sizeAt }: Arguments<'getsockopt'>): void {
  const { memory, world, process } = thread;
  if (`${level}/${option}` !== OPTION.PEER || thread.execute() < 0 || memory.readInt(sizeAt) < 12) return;
  const pid = memory.readInt(valueAt);
  if (pid === 0) return; // it is not connected
  const { user, group } = (world.hosts.map(({ processes }) => processes.get(pid)).find(Boolean) ?? process).user;
  memory.write(valueAt + 4, new Uint8Array(Uint32Array.of(user[1], group[1]).buffer));
}

/** Null: the socket has no such option, and the call has its answer. */
function optionOf(thread: Thread, args: Arguments<'getsockopt setsockopt'>, socket: Socket): string | null {
  const { level } = args;
  const option = `${level}/${args.option}`;
  const isForeign =
    level === SOL_IPV6 ? socket.family !== FAMILY.INET6 : level === PROTOCOL.TCP && socket.inbox !== null;
  const name = missing[option];
  if (isForeign) thread.answer(-ERROR.ENOPROTOOPT);
  else if (name !== undefined) answerMissing(thread, `the socket option ${name}`, 'ENOPROTOOPT');
  else return option;
  return null;
}

function valueOf(socket: Socket, descriptor: Descriptor, option: string): Buffer {
  const { inbox, family, queue, options } = socket;
  if (option === OPTION.ERROR) return intBytes(inbox?.takeError(descriptor.copy) ?? takeError(socket, descriptor));
  if (option === OPTION.INFO) return Buffer.alloc(optionBytesMax).fill(socket.state, 0, 1);
  const facts: Readonly<Record<string, number>> = {
    [OPTION.TYPE]: inbox === null ? SOCK_STREAM : SOCK_DGRAM,
    [OPTION.LISTENS]: queue === null ? 0 : 1,
    [OPTION.PROTOCOL]: family === FAMILY.NETLINK ? 0 : inbox === null ? PROTOCOL.TCP : PROTOCOL.UDP,
    [OPTION.DOMAIN]: family,
  };
  const fact = facts[option];
  return fact === undefined ? (options.bytes(option) ?? Buffer.alloc(optionBytesMax)) : intBytes(fact);
}
