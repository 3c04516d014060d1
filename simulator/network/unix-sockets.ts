/**
 * A program's TCP, UDP or netlink socket is really a unix socket whose other half belongs to the supervisor. Unix sockets have no timers and
 * work synchronously, so the kernel's own `read`, `write` and `epoll` repeat.
 */
import { openSync, readFileSync } from 'node:fs';
import { callNumber, check, NativeBuffer, syscall } from '#simulator/tracer';
import { CALL, FAMILY, FLAG } from '../linux.ts';

export const SOCK_STREAM = 1;
export const SOCK_DGRAM = 2;
export const SOL_SOCKET = 1;
const SO_SNDBUF = 7;
const CLONE_NEWNET = 0x40000000;
const backlog = 4096;
const switchboardName = 'supervisor';
/** A smaller buffer could block a write that `poll` has allowed. Every machine allows the larger one. */
const bufferBytes = { min: 32_768, max: 212_992 } as const;

const address = new NativeBuffer(64);
const bufferSize = new NativeBuffer(4);

/** The unix sockets of one host. They are in a network namespace of their own, so hosts do not share abstract names. */
export class UnixSockets {
  /** The namespace that the supervisor is in. */
  static #current: UnixSockets | null = null;
  readonly #namespace: number;
  readonly #switchboard: number;

  constructor() {
    check(syscall(callNumber('unshare'), CLONE_NEWNET), 'making a network namespace');
    UnixSockets.#current = this;
    this.#namespace = openSync('/proc/thread-self/ns/net', 'r');
    this.#switchboard = this.open();
    check(bindAs(this.#switchboard, switchboardName) || listenOn(this.#switchboard), 'listen');
  }

  /** The supervisor's next sockets and programs will belong to this host. */
  enter(): void {
    if (UnixSockets.#current === this) return;
    check(syscall(callNumber('setns'), this.#namespace, CLONE_NEWNET), 'entering a network namespace');
    UnixSockets.#current = this;
  }

  open(): number {
    this.enter();
    return withBuffer(check(syscall(CALL.socket, FAMILY.UNIX, SOCK_STREAM | FLAG.NONBLOCK | FLAG.CLOEXEC), 'socket'));
  }

  /** Connects a socket of a program to the supervisor. Returns the other half. */
  join(socket: number): number {
    check(connectTo(socket, switchboardName), 'connect');
    return withBuffer(check(syscall(CALL.accept4, this.#switchboard, 0, 0, FLAG.NONBLOCK | FLAG.CLOEXEC), 'accept'));
  }

  /** The supervisor does not see `close`, so it asks the kernel. */
  isNameTaken(name: string): boolean {
    const probe = this.open();
    const result = bindAs(probe, name);
    syscall(CALL.close, probe);
    return result !== 0;
  }

  /** Of those that are open. */
  inodes(): readonly number[] {
    this.enter();
    const lines = readFileSync('/proc/thread-self/net/unix', 'latin1').split('\n');
    return lines.map((line) => Number(line.split(/ +/)[6]));
  }
}

/** Sets the size of the buffer for sending, whose default is a setting of the machine. */
export function withBuffer(socket: number, sizeBytes: number = bufferBytes.max): number {
  bufferSize.view.setInt32(0, Math.min(Math.max(sizeBytes, bufferBytes.min), bufferBytes.max) / 2, true); // the kernel doubles it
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

function withName(call: number, socket: number, name: string): number {
  address.view.setUint16(0, FAMILY.UNIX, true);
  return syscall(call, socket, address.address, 2 + address.bytes.write(`\0simulated/${name}`, 2));
}
