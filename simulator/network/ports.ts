/**
 * The ports of all hosts. A bound socket gets a unique abstract name in the kernel. The supervisor does not see `close`, so a binding lasts for as
 * long as the kernel knows that name. Two sockets of a host share a port and an address only by the rules of SO_REUSEADDR and SO_REUSEPORT.
 * Ephemeral ports go round in order, and skip those that are bound, are assigned to a node, or have an open end of a connection.
 */
import { invariant, type Rng } from '#foundation';
import { ERRNO } from '#simulator/tracer/constants';
import type { Host } from '../machine/host.ts';
import type { Thread } from '../processes/thread.ts';
import { type Address, addressText, IPV6, isAny, isGroup, isIpv6, isLoopback } from './addresses.ts';
import type { ConnectionEnd } from './connection-end.ts';
import type { Socket } from './socket.ts';
import { OPTION, SocketOptions } from './socket-options.ts';
import { sysctlNumber } from './sysctls.ts';
import { bindAs, connectTo, listenOn } from './unix-sockets.ts';

/** The range of Linux. All hosts share it, as processes on one machine do, so a port that the kernel chose names its host too. */
const ephemeral = { from: 32_768, count: 28_232 } as const;

/** A socket that has been bound. It is open for as long as the kernel knows its name. */
type Binding = Readonly<{ socket: Socket; ip: number; name: string }>;

/** The value of `somaxconn`. */

/**
 * Who has which port of TCP, or of UDP. Definitions with `process` are written for one machine, so a port on 127.0.0.1 leads to the host that
 * has it, unless one of the two hosts has a loopback interface of its own.
 */
export class Ports {
  readonly #protocol: 'TCP' | 'UDP';
  readonly #hosts: readonly Host[];
  readonly #rng: Rng;
  readonly #assigned = new Map<number, Host>();
  /** By port. Some of the sockets may have been closed. */
  readonly #bindings = new Map<number, readonly Binding[]>();
  /** The hosts that have listened on each port, the latest first. */
  readonly #listened = new Map<number, readonly Host[]>();
  /** For each port, the number of open ends of the connections that were dialled from it. */
  readonly #connected = new Map<number, number>();
  #draws = 0;
  #names = 0;

  constructor(protocol: 'TCP' | 'UDP', hosts: readonly Host[], rng: Rng) {
    this.#protocol = protocol;
    this.#hosts = hosts;
    this.#rng = rng;
  }

  assign(host: Host, ports: readonly number[]): void {
    for (const port of host.hasOwnLoopback ? [] : ports) this.#assigned.set(port, host);
  }

  /** Null: all are in use. */
  drawEphemeral(): number | null {
    for (let tries = 0; tries < ephemeral.count; tries += 1) {
      const port = ephemeral.from + (this.#draws++ % ephemeral.count);
      if (!this.#connected.has(port) && !this.#assigned.has(port) && this.#openBindings(port).length === 0) return port;
    }
    return null;
  }

  /** Call it with 1 when an end of a connection from `port` opens, and with -1 when it closes. */
  countEnd(port: number, change: 1 | -1): void {
    const count = (this.#connected.get(port) ?? 0) + change;
    invariant(count >= 0, 'an end of a connection closes once, after it has opened');
    if (count === 0) this.#connected.delete(port);
    else this.#connected.set(port, count);
  }

  /** Binds the program's socket `copy`. Port 0 is any free one. Returns 0 or a negated error number. */
  bind(socket: Socket, copy: number, { ip, port: wanted }: Address): number {
    const { host, options } = socket;
    const isOwn = isAny(ip) || isLoopback(ip) || ip === host.ip || (socket.inbox !== null && isGroup(ip, host));
    if (!isOwn && !options.isOn(OPTION.IP_FREEBIND)) return -ERRNO.EADDRNOTAVAIL;
    if (socket.isBound || socket.end !== null || (options.isOn(OPTION.IPV6_V6ONLY) && !isIpv6(ip)))
      return -ERRNO.EINVAL;
    const port = wanted || this.drawEphemeral();
    const binding = { socket, ip, name: `${this.#protocol} ${this.#names++}` };
    if (port === null || this.#isTaken(port, binding)) return -ERRNO.EADDRINUSE;
    const result = bindAs(copy, binding.name);
    if (result !== 0) return result;
    this.#bindings.set(port, [...this.#openBindings(port), binding]);
    [socket.address, socket.boundIp] = [{ ip, port }, ip];
    if (socket.inbox !== null) this.#noteListener(host, port);
    return 0;
  }

  /** Returns 0 or a negated error number. */
  listen(socket: Socket, copy: number, backlog: number): number {
    if (socket.end !== null) return -ERRNO.EINVAL;
    socket.backlog = Math.min(backlog >>> 0, sysctlNumber(socket.host.sysctls, 'net.core.somaxconn'));
    const bound = socket.isBound ? 0 : this.bind(socket, copy, socket.address);
    if (bound !== 0 || socket.queue !== null) return bound;
    const { ip, port } = socket.address;
    invariant(port !== 0, 'a socket that listens has a port');
    const result = this.#isTaken(port, { socket, ip }) ? -ERRNO.EADDRINUSE : listenOn(copy);
    if (result !== 0) return result;
    socket.queue = [];
    this.#noteListener(socket.host, port);
    return 0;
  }

  /** Those that other hosts can reach. */
  openAt(host: Host): readonly number[] {
    const isReached = ({ ip }: Binding): boolean => !(host.hasOwnLoopback && isLoopback(ip));
    return [...this.#bindings.keys()].filter((port) => this.#listeners(host, port).some(isReached));
  }

  /** Whether a host has this port, or has had it. */
  isKnown(port: number): boolean {
    return this.#assigned.has(port) || this.#listened.has(port);
  }

  /** Whether the listeners for an arriving connection have no room for it. */
  isBacklogFull({ host, address }: ConnectionEnd): boolean {
    if (this.#bindings.get(address.port)?.some(({ socket }) => isFull(socket)) !== true) return false;
    const sockets = this.receivers(host, address, () => true);
    return sockets.length > 0 && sockets.every(isFull);
  }

  /** Joins `half` to the listener of an arriving connection. Returns whether there is one. */
  admit(end: ConnectionEnd, half: number): boolean {
    invariant(!end.isEstablished, 'a listener admits a connection once');
    const { ip, port } = end.address;
    const listeners = (this.#bindings.get(port) ?? []).filter((one) => listensOn(end.host, one));
    const chosen = this.#rng
      .shuffled(listeners.filter((listener) => Number.isFinite(distance(listener, ip))))
      .toSorted((one, other) => distance(one, ip) - distance(other, ip))
      .find(({ socket, name }) => !isFull(socket) && connectTo(half, name) === 0);
    if (chosen === undefined) return false;
    end.options = new SocketOptions(chosen.socket.host.sysctls, chosen.socket.options);
    chosen.socket.queue?.push(end);
    return true;
  }

  /** The sockets of `host` that fit an address best, among those that `isWilling` allows. */
  receivers(host: Host, { ip, port }: Address, isWilling: (socket: Socket) => boolean): readonly Socket[] {
    const all = this.#listeners(host, port).filter(
      (one) => isWilling(one.socket) && Number.isFinite(distance(one, ip)),
    );
    if (all.length <= 1) return all.map(({ socket }) => socket);
    const least = Math.min(...all.map((one) => distance(one, ip)));
    return all.filter((one) => distance(one, ip) === least).map(({ socket }) => socket);
  }

  /** The host that has the address, or else one that has had it. */
  hostWith(ip: number): Host | undefined {
    return this.#hosts.find((host) => host.ip === ip) ?? this.#hosts.find(({ formerIps }) => formerIps.has(ip));
  }

  /** The host that a thread reaches at an address. @throws Refusal if that is outside the cluster */
  hostAt(thread: Thread, address: Address): Host {
    const { host, world } = thread;
    const { ip, port } = address;
    const isDatagram = this.#protocol === 'UDP';
    if (!isLoopback(ip)) {
      const named = this.hostWith(ip);
      if (named !== undefined) return named;
      const act = isDatagram ? 'sends a datagram' : 'connects';
      throw thread.refusal(`${act} to ${addressText(address)}, which is outside the simulated cluster`);
    }
    const listened = this.#listened.get(port) ?? [];
    if (host.hasOwnLoopback || listened.includes(host)) return host;
    if (!this.isKnown(port)) world.gaps.noteStranger(thread, address, isDatagram);
    return this.hostOfPort(port) ?? host;
  }

  /** The host to which a port on the shared loopback address leads; null: none has it. */
  hostOfPort(port: number): Host | null {
    return this.#assigned.get(port) ?? this.#listened.get(port)?.find((other) => !other.hasOwnLoopback) ?? null;
  }

  #noteListener(host: Host, port: number): void {
    // An ephemeral port goes from host to host.
    const others = (this.#listened.get(port) ?? []).filter(
      (other) => other !== host && (port < ephemeral.from || this.#listeners(other, port).length > 0),
    );
    this.#listened.set(port, [host, ...others]);
  }

  /** The rule of Linux: SO_REUSEADDR shares a port until one socket listens, and SO_REUSEPORT also then. */
  #isTaken(port: number, { socket, ip }: Omit<Binding, 'name'>): boolean {
    return this.#openBindings(port).some(({ socket: other, ip: otherIp }) => {
      const overlaps = socket.covers(ip, otherIp) || other.covers(otherIp, ip);
      if (other.host !== socket.host || other === socket || !overlaps) return false;
      const haveBoth = (option: string): boolean => socket.options.isOn(option) && other.options.isOn(option);
      return !haveBoth(OPTION.SO_REUSEPORT) && !(haveBoth(OPTION.SO_REUSEADDR) && other.queue === null);
    });
  }

  #listeners(host: Host, port: number): readonly Binding[] {
    return this.#openBindings(port).filter((binding) => listensOn(host, binding));
  }

  #openBindings(port: number): readonly Binding[] {
    const open = this.#bindings.get(port)?.filter(isOpen) ?? [];
    if (open.length === 0) this.#bindings.delete(port);
    else this.#bindings.set(port, open);
    return open;
  }
}

function isOpen({ socket, name }: Binding): boolean {
  return socket.copies > 0 || socket.host.sockets.isNameTaken(name);
}

function listensOn(host: Host, { socket }: Binding): boolean {
  return socket.host === host && (socket.queue !== null || socket.inbox !== null);
}

function isFull({ queue, backlog }: Socket): boolean {
  return queue !== null && queue.length > backlog;
}

/** How well a socket fits the packets for `ip`: 0 is best, and infinity is not at all. */
function distance({ socket, ip: own }: Binding, ip: number): number {
  if (socket.covers(own, ip)) return own === ip ? 0 : own === IPV6.ANY ? 2 : 1;
  // On a shared machine, the loopback address of a host and its own stand in for each other.
  const standsIn = !socket.host.hasOwnLoopback && !isIpv6(own) && !isIpv6(ip) && isLoopback(own) !== isLoopback(ip);
  return standsIn ? 3 : Number.POSITIVE_INFINITY;
}
