/**
 * A program's TCP, UDP or netlink socket is really a unix socket whose other half belongs to the supervisor. Unix sockets have no timers and
 * work synchronously, so the kernel's own `read`, `write` and `epoll` repeat.
 */
import { openSync, readFileSync } from 'node:fs';
import { callNumber, check, NativeBuffer, syscall } from '#simulator/tracer';
import {
  AF_UNIX,
  CLONE_NEWNET,
  O_CLOEXEC,
  O_NONBLOCK,
  SO_SNDBUF,
  SOCK_STREAM,
  SOL_SOCKET,
  SYS,
} from '#simulator/tracer/constants';
import { sockaddr_un, timeval } from '#simulator/tracer/structures';

const backlog = 4096;
const switchboardName = 'supervisor';
/** A smaller buffer could block a write that `poll` has allowed. Every machine allows the larger one. */
const bufferBytes = { min: 32_768, max: 212_992 } as const;

const address = new NativeBuffer(sockaddr_un.sizeof);
const bufferSize = new NativeBuffer(4);
const optionValue = new NativeBuffer(timeval.sizeof);
const optionSize = new NativeBuffer(4);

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
    return withBuffer(check(syscall(SYS.socket, AF_UNIX, SOCK_STREAM | O_NONBLOCK | O_CLOEXEC), 'socket'));
  }

  /** Connects a socket of a program to the supervisor. Returns the other half. */
  join(socket: number): number {
    check(connectTo(socket, switchboardName), 'connect');
    return withBuffer(check(syscall(SYS.accept4, this.#switchboard, 0, 0, O_NONBLOCK | O_CLOEXEC), 'accept'));
  }

  /** The supervisor does not see `close`, so it asks the kernel. */
  isNameTaken(name: string): boolean {
    const probe = this.open();
    const result = bindAs(probe, name);
    syscall(SYS.close, probe);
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
  syscall(SYS.setsockopt, socket, SOL_SOCKET, SO_SNDBUF, bufferSize.address, 4);
  return socket;
}

/** Returns 0 or a negated error number. */
export function bindAs(socket: number, name: string): number {
  return withName(SYS.bind, socket, name);
}

export function listenOn(socket: number): number {
  return syscall(SYS.listen, socket, backlog);
}

export function connectTo(socket: number, name: string): number {
  return withName(SYS.connect, socket, name);
}

function withName(call: number, socket: number, name: string): number {
  const pathAt = sockaddr_un.sun_path.offset;
  sockaddr_un.sun_family.set(address.bytes, AF_UNIX);
  return syscall(call, socket, address.address, pathAt + address.bytes.write(`\0simulated/${name}`, pathAt));
}

/** Reads an option of the level SOL_SOCKET from the kernel. The next call overwrites the result. Null: it is no socket. */
export function kernelOption(socket: number, option: number, size: number): Buffer | null {
  optionValue.bytes.fill(0);
  optionSize.bytes.writeInt32LE(size);
  return syscall(SYS.getsockopt, socket, SOL_SOCKET, option, optionValue.address, optionSize.address) === 0
    ? optionValue.bytes
    : null;
}
