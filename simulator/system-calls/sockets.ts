/** Sockets. TCP, UDP and netlink are simulated. Unix sockets are real, but reach only programs of the simulation. */
import { type Arguments, pathAt } from '#simulator/tracer';
import {
  AF_INET,
  AF_INET6,
  AF_NETLINK,
  AF_UNIX,
  AT_FDCWD,
  ERRNO,
  F_GETFD,
  FD_CLOEXEC,
  IPPROTO_TCP,
  IPPROTO_UDP,
  NETLINK_ROUTE,
  O_CLOEXEC,
  O_NONBLOCK,
  SOCK_DGRAM,
  SOCK_STREAM,
  SYS,
  TCP_CLOSE,
  TCP_ESTABLISHED,
} from '#simulator/tracer/constants';
import { sockaddr_un } from '#simulator/tracer/structures';
import { statusAt } from '../disk/name-journal.ts';
import { addressBytes, giveAddress, IPV6 } from '../network/addresses.ts';
import type { SocketKind } from '../network/network.ts';
import type { Socket } from '../network/socket.ts';
import { OPTION, type SocketOptions } from '../network/socket-options.ts';
import { withBuffer } from '../network/unix-sockets.ts';
import type { Descriptor } from '../processes/descriptor.ts';
import type { Thread } from '../processes/thread.ts';
import { connectDatagrams } from './datagram-calls.ts';
import { answerMissing, type Handler, type Handlers, handlers } from './handlers.ts';
import { addressAt, destinationAt } from './socket-addresses.ts';
import { takeError } from './socket-errors.ts';
import { getOption, givePeerUser, setOption } from './socket-option-calls.ts';
import { streamWait } from './stream-wait.ts';

const renewals = new WeakMap<Thread, Generator<void>>();

type SocketHandler<Args> = (thread: Thread, args: Args, socket: Socket, descriptor: Descriptor) => void;
type WithAddress = Arguments<'bind connect'>;

export const socketCalls: Handlers = handlers({
  socket: (thread, { family, type: typeAndFlags, protocol }) => {
    const type = typeAndFlags & 15;
    if (family === AF_UNIX) return;
    const isInternet = family === AF_INET || family === AF_INET6;
    if (!isInternet && family !== AF_NETLINK)
      return answerMissing(thread, `a socket of family ${family}`, 'EAFNOSUPPORT');
    const isDatagram = !isInternet || type === SOCK_DGRAM;
    const own = !isInternet ? NETLINK_ROUTE : isDatagram ? IPPROTO_UDP : IPPROTO_TCP;
    if ((protocol !== 0 && protocol !== own) || (!isDatagram && type !== SOCK_STREAM))
      return answerMissing(
        thread,
        `a socket of family ${family}, type ${type} and protocol ${protocol}`,
        'EPROTONOSUPPORT',
      );
    if (isInternet) thread.host.crashes.noteSocket(thread.process);
    const number = thread.execute({ family: AF_UNIX, type: typeAndFlags - type + SOCK_STREAM, protocol: 0 });
    const socket = adopt(thread, number, { family, isDatagram });
    if (socket?.family === AF_NETLINK) socket.address = { ip: 0, port: thread.process.innerId };
  },
  bind: (thread, args) => {
    const { network } = thread.world;
    const path = unixPathAt(thread, args.addressAt, args.addressSize);
    const socket = network.socketOf(thread.inspect(args.descriptor));
    if (socket === null && path !== null && thread.execute() === 0)
      network.unixPaths.add(thread.host.root.outside(path, true));
    onFreshSocket(bind)(thread, args);
  },
  listen: onFreshSocket((thread, { backlog }, socket, { copy }) =>
    thread.answer(socket.inbox === null ? thread.world.network.tcp.listen(socket, copy, backlog) : -ERRNO.EOPNOTSUPP),
  ),
  connect: (thread, args) => {
    checkUnixAddress(thread, args.addressAt, args.addressSize);
    onFreshSocket(connect)(thread, args);
  },
  'accept accept4': (thread, args) => {
    const listener = thread.inspect(args.descriptor);
    const socket = thread.world.network.socketOf(listener);
    if (socket?.inbox) return thread.answer(-ERRNO.EOPNOTSUPP);
    const take = (): void => (socket === null ? undefined : accept(thread, args, socket));
    if (listener?.blocks === true && socket?.queue !== null) thread.waitUntil(streamWait(thread, listener, 'in', take));
    else take();
  },
  shutdown: onSocket((thread, _, { state, inbox }) => {
    if (state !== TCP_CLOSE) return;
    if (inbox !== null) thread.execute(); // it fails, but still wakes the readers
    thread.answer(-ERRNO.ENOTCONN);
  }),
  getsockname: onSocket((thread, args, { address, family }) => {
    giveAddress(thread, args, addressBytes(address, family));
    thread.answer(0);
  }),
  getpeername: onSocket((thread, args, { end, peer, state, family }) => {
    const address = end?.peer.address ?? peer;
    if (address === null || state !== TCP_ESTABLISHED) return thread.answer(-ERRNO.ENOTCONN);
    giveAddress(thread, args, addressBytes(address, family));
    thread.answer(0);
  }),
  setsockopt: onSocket(setOption),
  getsockopt: (thread, args) => {
    onSocket(getOption)(thread, args);
    if (!thread.isCallDone) givePeerUser(thread, args);
  },
});

/** @throws Refusal if the address is the path of a unix socket of the real machine */
export function checkUnixAddress(thread: Thread, address: number, size: number): void {
  const path = unixPathAt(thread, address, size);
  if (path === null || thread.host.root.isContainer) return;
  const outside = thread.host.root.outside(path, true);
  if (thread.world.network.unixPaths.has(outside) || statusAt(outside)?.isSocket() !== true) return;
  throw thread.refusal(`connects to ${JSON.stringify(path)}, which is outside the simulated cluster`);
}

/** Null: another kind of address, or an abstract name. */
function unixPathAt({ tid, memory }: Thread, address: number, size: number): string | null {
  const { offset } = sockaddr_un.sun_path;
  const { bytes } = memory.peek(address, offset + 1);
  const isPath = size > offset && sockaddr_un.sun_family.get(bytes) === AF_UNIX && bytes[offset] !== 0;
  return isPath ? pathAt(tid, AT_FDCWD, address + offset) : null;
}

/** The kernel runs the call for all other descriptors. */
function onSocket<Args extends { descriptor: number }>(handle: SocketHandler<Args>): Handler<Args> {
  return (thread, args) => {
    const descriptor = thread.inspect(args.descriptor);
    const socket = thread.world.network.socketOf(descriptor);
    if (descriptor !== null && socket !== null) handle(thread, args, socket, descriptor);
  };
}

/** Like `onSocket`, but a socket whose `connect` has failed is renewed first. */
function onFreshSocket<Args extends { descriptor: number }>(handle: SocketHandler<Args>): Handler<Args> {
  const handleFresh = onSocket<Args>((thread, args, socket, descriptor) => {
    if (!socket.hasResult || socket.end?.isEstablished === true) return handle(thread, args, socket, descriptor);
    renewals.set(thread, renewal(thread, args.descriptor, socket, descriptor.flags & O_NONBLOCK));
    renew(thread);
  });
  return (thread, args) => (renewals.has(thread) ? renew(thread) : handleFresh(thread, args));
}

/** `options`: those that it takes over. */
function adopt(thread: Thread, number: number, kind: SocketKind, options?: SocketOptions): Socket | null {
  const descriptor = number < 0 ? null : thread.inspect(number);
  if (descriptor === null) return null;
  withBuffer(descriptor.copy, options?.number(OPTION.SO_SNDBUF));
  const socket = thread.world.network.addSocket(thread.host, descriptor, kind);
  socket.options = options ?? socket.options;
  return socket;
}

function bind(thread: Thread, args: WithAddress, socket: Socket, { copy }: Descriptor): void {
  if (socket.family === AF_NETLINK) return thread.answer(0); // it may ask for events, but there are none
  const { tcp, udp } = thread.world.network;
  const address = addressAt(thread, args, socket);
  if (typeof address !== 'number' && address.port !== 0) noteServer(thread);
  thread.answer(
    typeof address === 'number' ? address : (socket.inbox === null ? tcp : udp).bind(socket, copy, address),
  );
}

function connect(thread: Thread, args: WithAddress, socket: Socket, descriptor: Descriptor): void {
  const { network } = thread.world;
  const { inbox } = socket;
  if (inbox !== null) return thread.answer(connectDatagrams(thread, args, { socket, inbox, descriptor }));
  if (socket.queue !== null || socket.hasResult) return thread.answer(-ERRNO.EISCONN);
  const isFirst = socket.end === null;
  const address = socket.end?.peer.address ?? destinationAt(thread, args, socket);
  if (typeof address === 'number') return thread.answer(address);
  if (address.ip === IPV6.MULTICAST) return thread.answer(-ERRNO.ENETUNREACH);
  const end =
    socket.end ??
    network.dial(socket, descriptor.copy, { from: thread.host, to: network.tcp.hostAt(thread, address), address });
  if (end === null) return thread.answer(-ERRNO.EADDRNOTAVAIL);
  const complete = (): void => {
    socket.hasResult = true;
    thread.answer(end.isEstablished ? 0 : -(takeError(socket, descriptor) || ERRNO.ECONNABORTED));
  };
  if (end.isClosed || end.isEstablished) return complete();
  if (!descriptor.blocks) return thread.answer(isFirst ? -ERRNO.EINPROGRESS : -ERRNO.EALREADY);
  thread.waitUntil({
    ...streamWait(thread, descriptor, 'out', complete),
    onTimeout: () => thread.answer(-ERRNO.EINPROGRESS),
    onSignal: () => thread.answer(-ERRNO.EINTR),
  });
}

/** A unix socket connects only once. So a program that goes on with one after a refusal first makes these calls, in place of its own. */
function* renewal(thread: Thread, number: number, old: Socket, typeFlags: number): Generator<void> {
  const { options, address, boundIp, family } = old;
  const closesOnExec = thread.execute({ command: F_GETFD }, SYS.fcntl) === FD_CLOEXEC;
  yield;
  const fresh = thread.execute({ family: AF_UNIX, type: SOCK_STREAM | typeFlags, protocol: 0 }, SYS.socket);
  const socket = adopt(thread, fresh, { family, isDatagram: false }, options);
  yield;
  thread.host.streams.forget(number);
  thread.execute({ source: fresh, descriptor: number, flags: closesOnExec ? O_CLOEXEC : 0 }, SYS.dup3);
  yield;
  thread.host.streams.forget(fresh);
  thread.execute({ descriptor: fresh }, SYS.close);
  if (socket !== null && boundIp !== null)
    thread.world.network.tcp.bind(socket, thread.copyOf(number), { ...address, ip: boundIp });
}

function renew(thread: Thread): void {
  if (renewals.get(thread)?.next().done === true) renewals.delete(thread);
  thread.repeatCall();
}

/** The kernel hands out connections in the order in which the supervisor made them. */
function accept(thread: Thread, args: Arguments<'accept'>, { queue, family }: Socket): void {
  const number = thread.execute({ addressAt: 0, addressSizeAt: 0 });
  const end = number < 0 ? undefined : queue?.shift();
  const socket = adopt(thread, number, { family, isDatagram: false }, end?.options);
  if (socket === null || end === undefined) return;
  [socket.end, socket.address, socket.hasResult] = [end, end.address, true];
  thread.host.uses.isServing = true;
  noteServer(thread);
  giveAddress(thread, args, addressBytes(end.peer.address, family));
}

function noteServer({ world, host, process }: Thread): void {
  world.reached?.noteServer(process);
  host.launches.noteServer(process);
}
