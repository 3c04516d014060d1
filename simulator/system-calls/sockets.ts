/** Sockets. TCP over IPv4 is simulated. Unix sockets are real, but reach only programs of the simulation. */
import { type Arguments, AT_FDCWD, pathAt } from '#simulator/tracer';
import { statusAt } from '../disk/name-journal.ts';
import { CALL, ERROR, FAMILY, FLAG } from '../linux.ts';
import { giveAddress, loopback, readAddress } from '../network/addresses.ts';
import type { Socket } from '../network/network.ts';
import { intBytes, OPTION } from '../network/socket-options.ts';
import { SOCK_STREAM, withFixedBuffer } from '../network/unix-sockets.ts';
import type { Descriptor } from '../processes/descriptor.ts';
import type { Thread } from '../processes/thread.ts';
import { answerMissing, type Handler, type Handlers, handlers } from './handlers.ts';
import { takeError } from './socket-errors.ts';
import { streamWait } from './stream-wait.ts';

const SOCK_DGRAM = 2;
const IPPROTO_TCP = 6;
const AF_INET6 = 10;
const addressBytes = 16;
/** The first byte of TCP_INFO. */
const STATE = { ESTABLISHED: 1, SYN_SENT: 2, CLOSE: 7, LISTEN: 10 } as const;
const optionBytesMax = 256;
const F_GETFD = 1;
const renewals = new WeakMap<Thread, Generator<void>>();

type TcpHandler<Args> = (thread: Thread, args: Args, socket: Socket, descriptor: Descriptor) => void;
type WithAddress = Arguments<'bind connect'>;

export const socketCalls: Handlers = handlers({
  socket: (thread, { family, type: typeAndFlags, protocol }) => {
    const type = typeAndFlags & 15;
    if (family === FAMILY.UNIX || family === FAMILY.NETLINK) return;
    if (family === AF_INET6) return answerMissing(thread, 'an IPv6 socket', 'EAFNOSUPPORT');
    if (family !== FAMILY.INET) return answerMissing(thread, `a socket of family ${family}`, 'EAFNOSUPPORT');
    const isTcp = type === SOCK_STREAM && (protocol === 0 || protocol === IPPROTO_TCP);
    if (!isTcp && type !== SOCK_DGRAM)
      return answerMissing(thread, `a socket of type ${type} and protocol ${protocol}`, 'EPROTONOSUPPORT');
    // Programs open datagram sockets to ask about interfaces and routes.
    adopt(thread, isTcp ? thread.execute({ family: FAMILY.UNIX, protocol: 0 }) : thread.execute(), !isTcp);
  },
  bind: (thread, args) => {
    const { network } = thread.world;
    const path = unixPathAt(thread, args.addressAt, args.addressSize);
    const socket = network.socketOf(thread.inspect(args.descriptor));
    refuseDatagrams(thread, socket);
    if (socket === null && path !== null && thread.execute() === 0) network.unixPaths.add(path);
    onFreshTcp(bind)(thread, args);
  },
  listen: onFreshTcp((thread, _, socket, { copy }) =>
    thread.answer(thread.world.network.ports.listen(thread.host, socket, copy)),
  ),
  connect: (thread, args) => {
    checkUnixAddress(thread, args.addressAt, args.addressSize);
    onFreshTcp(connect)(thread, args);
  },
  'accept accept4': (thread, args) => {
    const listener = thread.inspect(args.descriptor);
    const socket = thread.world.network.socketOf(listener);
    const take = (): void => (socket === null ? undefined : accept(thread, args, socket));
    if (listener?.blocks === true && socket?.queue !== null) thread.waitUntil(streamWait(thread, listener, 'in', take));
    else take();
  },
  shutdown: onTcp((thread, _, socket) =>
    stateOf(socket) === STATE.CLOSE ? thread.answer(-ERROR.ENOTCONN) : undefined,
  ),
  getsockname: onTcp((thread, args, { address }) => {
    giveAddress(thread, args, address);
    thread.answer(0);
  }),
  getpeername: onTcp((thread, args, socket) => {
    if (socket.end === null || stateOf(socket) !== STATE.ESTABLISHED) return thread.answer(-ERROR.ENOTCONN);
    giveAddress(thread, args, socket.end.peer.address);
    thread.answer(0);
  }),
  setsockopt: onTcp((thread, { level, option, valueAt, size }, { options, end }) => {
    const value = thread.memory.read(valueAt, Math.max(0, Math.min(size, optionBytesMax)));
    thread.answer(options.set(`${level}/${option}`, value));
    end?.timeouts.review();
  }),
  getsockopt: onTcp((thread, { level, option, valueAt, sizeAt }, socket, descriptor) => {
    const { memory } = thread;
    const size = memory.readInt(sizeAt);
    if (size < 0) return thread.answer(-ERROR.EINVAL);
    const value = optionValue(socket, descriptor, `${level}/${option}`).subarray(0, size);
    memory.write(valueAt, value);
    memory.writeInt(sizeAt, value.length);
    thread.answer(0);
  }),
});

/** @throws Refusal */
export function refuseDatagrams(thread: Thread, socket: Socket | null): void {
  if (socket?.isDatagram === true) throw thread.refusal('uses UDP, which is not simulated');
}

/** @throws Refusal if the address is the path of a unix socket of the real machine */
export function checkUnixAddress(thread: Thread, address: number, size: number): void {
  const path = unixPathAt(thread, address, size);
  if (path === null || thread.world.network.unixPaths.has(path) || statusAt(path) === undefined) return;
  throw thread.refusal(`connects to ${JSON.stringify(path)}, which is outside the simulated cluster`);
}

/** Null: another kind of address, or an abstract name. */
function unixPathAt({ tid, memory }: Thread, address: number, size: number): string | null {
  const { view } = memory.peek(address, 3);
  const isPath = size > 2 && view.getUint16(0, true) === FAMILY.UNIX && view.getUint8(2) !== 0;
  return isPath ? pathAt(tid, AT_FDCWD, address + 2) : null;
}

/** The kernel runs the call for all other descriptors. */
function onTcp<Args extends { descriptor: number }>(handle: TcpHandler<Args>): Handler<Args> {
  return (thread, args) => {
    const descriptor = thread.inspect(args.descriptor);
    const socket = thread.world.network.socketOf(descriptor);
    if (descriptor !== null && socket !== null && !socket.isDatagram) handle(thread, args, socket, descriptor);
  };
}

/** Like `onTcp`, but a socket whose `connect` has failed is renewed first. */
function onFreshTcp<Args extends { descriptor: number }>(handle: TcpHandler<Args>): Handler<Args> {
  const handleFresh = onTcp<Args>((thread, args, socket, descriptor) => {
    if (!socket.hasResult || socket.end?.isEstablished === true) return handle(thread, args, socket, descriptor);
    renewals.set(thread, renewal(thread, args.descriptor, socket, descriptor.flags & FLAG.NONBLOCK));
    renew(thread);
  });
  return (thread, args) => (renewals.has(thread) ? renew(thread) : handleFresh(thread, args));
}

function adopt(thread: Thread, number: number, isDatagram: boolean): Socket | null {
  const descriptor = number < 0 ? null : thread.inspect(number);
  if (descriptor === null) return null;
  withFixedBuffer(descriptor.copy);
  return thread.world.network.addSocket(descriptor, isDatagram);
}

function bind(thread: Thread, args: WithAddress, socket: Socket, { copy }: Descriptor): void {
  const address = readAddress(thread, args.addressAt);
  thread.answer(addressError(thread, args) || thread.world.network.ports.bind(thread.host, socket, copy, address));
}

/** Of the address that `bind` or `connect` got: 0, or a negated error number. */
function addressError(thread: Thread, { addressAt, addressSize }: WithAddress): number {
  if (addressSize < addressBytes) return -ERROR.EINVAL;
  const family = thread.memory.peek(addressAt, 2).view.getUint16(0, true);
  // Old programs leave the family at 0.
  return family === FAMILY.INET || family === 0 ? 0 : -ERROR.EAFNOSUPPORT;
}

function connect(thread: Thread, args: WithAddress, socket: Socket, descriptor: Descriptor): void {
  const { network } = thread.world;
  if (socket.queue !== null || socket.hasResult) return thread.answer(-ERROR.EISCONN);
  const isFirst = socket.end === null;
  const wrong = isFirst ? addressError(thread, args) : 0;
  if (wrong !== 0) return thread.answer(wrong);
  const { ip, port } = readAddress(thread, args.addressAt);
  const address = { ip: ip || loopback, port };
  const end =
    socket.end ??
    network.dial(socket, descriptor.copy, { from: thread.host, to: network.ports.hostAt(thread, address), address });
  if (end === null) return thread.answer(-ERROR.EADDRNOTAVAIL);
  const complete = (): void => {
    socket.hasResult = true;
    thread.answer(end.isEstablished ? 0 : -(takeError(socket, descriptor) || ERROR.ECONNABORTED));
  };
  if (end.isClosed || end.isEstablished) return complete();
  if (!descriptor.blocks) return thread.answer(isFirst ? -ERROR.EINPROGRESS : -ERROR.EALREADY);
  thread.waitUntil({
    ...streamWait(thread, descriptor, 'out', complete),
    onTimeout: () => thread.answer(-ERROR.EINPROGRESS),
    onSignal: () => thread.answer(-ERROR.EINTR),
  });
}

/** A unix socket connects only once. So a program that goes on with one after a refusal first makes these calls, in place of its own. */
function* renewal(thread: Thread, number: number, old: Socket, typeFlags: number): Generator<void> {
  const { options, address, isBound } = old;
  const closesOnExec = thread.execute({ command: F_GETFD }, CALL.fcntl) === 1;
  yield;
  const fresh = thread.execute({ family: FAMILY.UNIX, type: SOCK_STREAM | typeFlags, protocol: 0 }, CALL.socket);
  const socket = adopt(thread, fresh, false);
  if (socket !== null) socket.options = options;
  yield;
  thread.host.streams.forget(number);
  thread.execute({ source: fresh, descriptor: number, flags: closesOnExec ? FLAG.CLOEXEC : 0 }, CALL.dup3);
  yield;
  thread.execute({ descriptor: fresh }, CALL.close);
  if (socket !== null && isBound) thread.world.network.ports.bind(thread.host, socket, thread.copyOf(number), address);
}

function renew(thread: Thread): void {
  if (renewals.get(thread)?.next().done === true) renewals.delete(thread);
  thread.repeatCall();
}

/** The kernel hands out connections in the order in which the supervisor made them. */
function accept(thread: Thread, args: Arguments<'accept'>, { queue }: Socket): void {
  const socket = adopt(thread, thread.execute({ addressAt: 0, addressSizeAt: 0 }), false);
  const end = socket === null ? undefined : queue?.shift();
  if (socket === null || end === undefined) return;
  [socket.end, socket.address, socket.hasResult, socket.options] = [end, end.address, true, end.options];
  giveAddress(thread, args, end.peer.address);
}

function stateOf({ end, queue }: Socket): number {
  if (end === null || end.isClosed) return queue === null ? STATE.CLOSE : STATE.LISTEN;
  return end.isEstablished ? STATE.ESTABLISHED : STATE.SYN_SENT;
}

function optionValue(socket: Socket, descriptor: Descriptor, option: string): Buffer {
  if (option === OPTION.ERROR) return intBytes(takeError(socket, descriptor));
  if (option === OPTION.INFO) return Buffer.alloc(optionBytesMax).fill(stateOf(socket), 0, 1);
  const facts: Readonly<Record<string, number>> = {
    [OPTION.TYPE]: SOCK_STREAM,
    [OPTION.LISTENS]: socket.queue === null ? 0 : 1,
    [OPTION.PROTOCOL]: IPPROTO_TCP,
    [OPTION.DOMAIN]: FAMILY.INET,
  };
  const fact = facts[option];
  return fact === undefined ? (socket.options.bytes(option) ?? Buffer.alloc(optionBytesMax)) : intBytes(fact);
}
