/** Sockets. TCP over IPv4 is simulated. Unix sockets are real, but reach only programs of the simulation. */
import { AT_FDCWD, pathAt } from '#tracer';
import type { Descriptor } from '../descriptor.ts';
import { statusAt } from '../disk/name-journal.ts';
import { CALL, ERROR, FAMILY, FLAG } from '../linux.ts';
import { giveAddress, loopback, readAddress } from '../network/addresses.ts';
import type { Socket } from '../network/network.ts';
import { SOCK_STREAM, SOL_SOCKET, withFixedBuffer } from '../network/unix-sockets.ts';
import type { Thread } from '../thread.ts';
import type { Handler, Handlers } from './handlers.ts';
import { streamWait } from './stream-wait.ts';

const SOCK_DGRAM = 2;
const IPPROTO_TCP = 6;
const OPTION = { TYPE: 3, ERROR: 4, SEND_BUFFER: 7, RECEIVE_BUFFER: 8, LISTENS: 30, PROTOCOL: 38, DOMAIN: 39 } as const;
const optionBytesMax = 256;
const bufferBytes = 212_992;
const F_GETFD = 1;
const renewals = new WeakMap<Thread, Generator<void>>();

export const socketCalls: Handlers = {
  socket: (thread) => {
    const [family, type, protocol] = [thread.int(0), thread.int(1) & 15, thread.int(2)];
    if (family === FAMILY.UNIX || family === FAMILY.NETLINK) return;
    if (family !== FAMILY.INET) return thread.answer(-ERROR.EAFNOSUPPORT);
    const isTcp = type === SOCK_STREAM && (protocol === 0 || protocol === IPPROTO_TCP);
    if (!isTcp && type !== SOCK_DGRAM) return thread.answer(-ERROR.EPROTONOSUPPORT);
    // Programs open datagram sockets to ask about interfaces and routes.
    adopt(thread, isTcp ? thread.execute({ 0: FAMILY.UNIX, 2: 0 }) : thread.execute(), !isTcp);
  },
  bind: (thread) => {
    const { network } = thread.world;
    const socket = network.socketOf(thread.inspect(thread.int(0)));
    const path = unixPathAt(thread, thread.argument(1), thread.int(2));
    if (path !== null && thread.execute() === 0) network.unixPaths.add(path);
    if (socket === null) return;
    refuseDatagrams(thread, socket);
    const { ip, port } = readAddress(thread, thread.argument(1));
    if (network.ports.isOpen(thread.host, port)) return thread.answer(-ERROR.EADDRINUSE);
    socket.address = { ip, port: port || network.ports.drawEphemeral(thread.host) };
    thread.answer(0);
  },
  listen: onTcp((thread, socket, { copy }) => {
    const { ports } = thread.world.network;
    socket.address = { ...socket.address, port: socket.address.port || ports.drawEphemeral(thread.host) };
    socket.queue ??= ports.listen(thread.host, socket.address.port, copy);
    thread.answer(socket.queue === null ? -ERROR.EADDRINUSE : 0);
  }),
  connect: (thread) => {
    checkUnixAddress(thread, thread.argument(1), thread.int(2));
    if (!renewals.has(thread)) return onTcp(connect)(thread);
    renew(thread);
  },
  'accept accept4': (thread) => {
    const listener = thread.inspect(thread.int(0));
    const socket = thread.world.network.socketOf(listener);
    const take = (): void => (socket === null ? undefined : accept(thread, socket));
    if (listener?.blocks === true) thread.waitUntil(streamWait(thread, listener, 'in', take));
    else take();
  },
  getsockname: onTcp((thread, { address }) => {
    giveAddress(thread, address);
    thread.answer(0);
  }),
  getpeername: onTcp((thread, { end }) => {
    if (end?.isEstablished === true) giveAddress(thread, end.peer.address);
    thread.answer(end?.isEstablished === true ? 0 : -ERROR.ENOTCONN);
  }),
  setsockopt: onTcp((thread, { options }) => {
    const size = Math.max(0, Math.min(thread.int(4), optionBytesMax));
    options.set(`${thread.int(1)}/${thread.int(2)}`, thread.memory.read(thread.argument(3), size));
    thread.answer(0);
  }),
  getsockopt: onTcp((thread, socket) => {
    const { memory } = thread;
    const [level, name, sizeAt] = [thread.int(1), thread.int(2), thread.argument(4)];
    const size = Math.max(0, Math.min(memory.readInt(sizeAt), optionBytesMax));
    const value = Buffer.alloc(optionBytesMax);
    if (level === SOL_SOCKET) value.writeInt32LE(socketOption(socket, name));
    socket.options.get(`${level}/${name}`)?.copy(value);
    memory.write(thread.argument(3), value.subarray(0, size));
    memory.writeInt(sizeAt, size);
    thread.answer(0);
  }),
};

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
function onTcp(handle: (thread: Thread, socket: Socket, descriptor: Descriptor) => void): Handler {
  return (thread) => {
    const descriptor = thread.inspect(thread.int(0));
    const socket = thread.world.network.socketOf(descriptor);
    if (descriptor !== null && socket !== null && !socket.isDatagram) handle(thread, socket, descriptor);
  };
}

function adopt(thread: Thread, number: number, isDatagram: boolean): Socket | null {
  const descriptor = number < 0 ? null : thread.inspect(number);
  if (descriptor === null) return null;
  withFixedBuffer(descriptor.copy);
  return thread.world.network.addSocket(descriptor, isDatagram);
}

function connect(thread: Thread, socket: Socket, descriptor: Descriptor): void {
  const { network } = thread.world;
  if (socket.queue !== null || (socket.hasResult && socket.end?.isEstablished === true))
    return thread.answer(-ERROR.EISCONN);
  if (socket.hasResult) {
    renewals.set(thread, renewal(thread, socket, descriptor.flags & FLAG.NONBLOCK));
    return renew(thread);
  }
  const isFirst = socket.end === null;
  const { ip, port } = readAddress(thread, thread.argument(1));
  const address = { ip: ip || loopback, port };
  const end =
    socket.end ??
    network.dial(socket, descriptor.copy, { from: thread.host, to: network.ports.hostAt(thread, address), address });
  const complete = (): void => {
    socket.hasResult = true;
    if (!end.isEstablished) end.error = 0;
    thread.answer(end.isEstablished ? 0 : -ERROR.ECONNREFUSED);
  };
  if (end.isClosed || end.isEstablished) return complete();
  if (!descriptor.blocks) return thread.answer(isFirst ? -ERROR.EINPROGRESS : -ERROR.EALREADY);
  thread.waitUntil({
    ...streamWait(thread, descriptor, 'out', complete),
    onTimeout: () => thread.answer(-ERROR.EINPROGRESS),
    onSignal: () => thread.answer(-ERROR.EINTR),
  });
}

/** A unix socket connects only once. So a program that tries again after a refusal first makes these calls, in place of its `connect`. */
function* renewal(thread: Thread, { options }: Socket, typeFlags: number): Generator<void> {
  const number = thread.int(0);
  const closesOnExec = thread.execute({ call: CALL.fcntl, 1: F_GETFD }) === 1;
  yield;
  const fresh = thread.execute({ call: CALL.socket, 0: FAMILY.UNIX, 1: SOCK_STREAM | typeFlags, 2: 0 });
  const socket = adopt(thread, fresh, false);
  for (const [name, value] of options) socket?.options.set(name, value);
  yield;
  thread.host.streams.forget(number);
  thread.execute({ call: CALL.dup3, 0: fresh, 1: number, 2: closesOnExec ? FLAG.CLOEXEC : 0 });
  yield;
  thread.execute({ call: CALL.close, 0: fresh });
}

function renew(thread: Thread): void {
  if (renewals.get(thread)?.next().done === true) renewals.delete(thread);
  thread.repeatCall();
}

/** The kernel hands out connections in the order in which the supervisor made them. */
function accept(thread: Thread, { queue, options }: Socket): void {
  const socket = adopt(thread, thread.execute({ 1: 0, 2: 0 }), false);
  const end = socket === null ? undefined : queue?.shift();
  if (socket === null || end === undefined) return;
  [socket.end, socket.address, socket.hasResult, end.options] = [end, end.address, true, socket.options];
  for (const [name, value] of options) socket.options.set(name, value);
  giveAddress(thread, end.peer.address);
}

function socketOption({ end, queue }: Socket, name: number): number {
  if (name === OPTION.ERROR && end !== null) {
    const { error } = end;
    end.error = 0;
    return error;
  }
  const values: Readonly<Record<number, number>> = {
    [OPTION.TYPE]: SOCK_STREAM,
    [OPTION.SEND_BUFFER]: bufferBytes,
    [OPTION.RECEIVE_BUFFER]: bufferBytes,
    [OPTION.LISTENS]: queue === null ? 0 : 1,
    [OPTION.PROTOCOL]: IPPROTO_TCP,
    [OPTION.DOMAIN]: FAMILY.INET,
  };
  return values[name] ?? 0;
}
