/**
 * A program's TCP socket is really a unix socket whose other half belongs to the supervisor. Unix sockets have no timers and work
 * synchronously, so the kernel's own `read`, `write` and `epoll` repeat. Their names are abstract, and exist only in this namespace.
 */
import { check, NativeBuffer, syscall } from '#simulator/tracer';
import { CALL, FAMILY, FLAG } from '../linux.ts';

export const SOCK_STREAM = 1;
export const SOL_SOCKET = 1;
const SO_SNDBUF = 7;
const backlog = 4096;

const address = new NativeBuffer(64);
const bufferSize = new NativeBuffer(4);
bufferSize.view.setInt32(0, 106_496, true); // the kernel doubles it

export function newUnixSocket(): number {
  return withFixedBuffer(
    check(syscall(CALL.socket, FAMILY.UNIX, SOCK_STREAM | FLAG.NONBLOCK | FLAG.CLOEXEC), 'socket'),
  );
}

/** The default size is a setting of the machine. */
export function withFixedBuffer(socket: number): number {
  syscall(CALL.setsockopt, socket, SOL_SOCKET, SO_SNDBUF, bufferSize.address, 4);
  return socket;
}

/** Returns 0 or a negated error number. */
export function bindAs(socket: number, name: string): number {
  return withName(CALL.bind, socket, name);
}

export function listenOn(socket: number): number {
  return syscall(CALL.listen, socket, backlog);
}

export function connectTo(socket: number, name: string): number {
  return withName(CALL.connect, socket, name);
}

export function acceptFrom(listener: number): number {
  return withFixedBuffer(check(syscall(CALL.accept4, listener, 0, 0, FLAG.NONBLOCK | FLAG.CLOEXEC), 'accept'));
}

/** The supervisor does not see `close`, so it asks the kernel. */
export function isNameTaken(name: string): boolean {
  const probe = newUnixSocket();
  const result = bindAs(probe, name);
  syscall(CALL.close, probe);
  return result !== 0;
}

function withName(call: number, socket: number, name: string): number {
  address.view.setUint16(0, FAMILY.UNIX, true);
  return syscall(call, socket, address.address, 2 + address.bytes.write(`\0simulated/${name}`, 2));
}
