import type { Rng } from '#foundation';
import { ERROR } from '../linux.ts';
import type { Host } from '../machine/host.ts';
import type { Thread } from '../processes/thread.ts';
import { type Address, addressText, hostAddress, interfaceAddress, isLoopback } from './addresses.ts';
import type { ConnectionEnd } from './connection-end.ts';
import type { Socket } from './network.ts';
import { OPTION, SocketOptions } from './socket-options.ts';
import { bindAs, connectTo, isNameTaken, listenOn } from './unix-sockets.ts';

/** The range of Linux. All hosts share it, as processes on one machine do, so a port that the kernel chose names its host too. */
const ephemeral = { from: 32_768, count: 28_232 } as const;

/** A socket that has been bound. It is open for as long as the kernel knows its name. */
type Binding = Readonly<{ host: Host; socket: Socket; ip: number; name: string }>;

/**
 * Who has which port. Definitions are written for processes on one machine, so a port on 127.0.0.1 leads to the host that has it. A node's
 * name and its address in 10.0.0.0/24 lead to that node.
 */
export class Ports {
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

  constructor(hosts: readonly Host[], rng: Rng) {
    this.#hosts = hosts;
    this.#rng = rng;
  }

  assign(host: Host, ports: readonly number[]): void {
    for (const port of ports) this.#assigned.set(port, host);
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
    if (count === 0) this.#connected.delete(port);
    else this.#connected.set(port, count);
  }

  /** Binds the program's socket `copy`. Port 0 is any free one. Returns 0 or a negated error number. */
  bind(host: Host, socket: Socket, copy: number, { ip, port: wanted }: Address): number {
    if (ip !== 0 && !isLoopback(ip) && ip !== hostAddress(host.index) && ip !== interfaceAddress)
      return -ERROR.EADDRNOTAVAIL;
    if (socket.isBound || socket.end !== null) return -ERROR.EINVAL;
    const port = wanted || this.drawEphemeral();
    const binding = { host, socket, ip, name: `port ${this.#names++}` };
    if (port === null || this.#isTaken(port, binding)) return -ERROR.EADDRINUSE;
    const result = bindAs(copy, binding.name);
    if (result !== 0) return result;
    this.#bindings.set(port, [...this.#openBindings(port), binding]);
    [socket.address, socket.isBound] = [{ ip, port }, true];
    return 0;
  }

  /** Returns 0 or a negated error number. */
  listen(host: Host, socket: Socket, copy: number): number {
    if (socket.end !== null) return -ERROR.EINVAL;
    const bound = socket.isBound ? 0 : this.bind(host, socket, copy, { ip: 0, port: 0 });
    if (bound !== 0 || socket.queue !== null) return bound;
    const { ip, port } = socket.address;
    const result = this.#isTaken(port, { host, socket, ip }) ? -ERROR.EADDRINUSE : listenOn(copy);
    if (result !== 0) return result;
    socket.queue = [];
    // An ephemeral port goes from host to host.
    const others = (this.#listened.get(port) ?? []).filter(
      (other) => other !== host && (port < ephemeral.from || this.#listeners(other, port).length > 0),
    );
    this.#listened.set(port, [host, ...others]);
    return 0;
  }

  openAt(host: Host): readonly number[] {
    return [...this.#bindings.keys()].filter((port) => this.#listeners(host, port).length > 0);
  }

  /** Whether a host has this port, or has had it. */
  isKnown(port: number): boolean {
    return this.#assigned.has(port) || this.#listened.has(port);
  }

  /** Joins `half` to the listener of an arriving connection. Returns whether there is one. */
  admit(end: ConnectionEnd, half: number): boolean {
    const { ip, port } = end.address;
    const listeners = (this.#bindings.get(port) ?? []).filter(
      ({ host, socket }) => host === end.host && socket.queue !== null,
    );
    // A node has a loopback address and one of its own, and each stands in for the other.
    const distance = (own: number): number =>
      own === ip ? 0 : own === 0 ? 1 : isLoopback(own) && isLoopback(ip) ? Number.POSITIVE_INFINITY : 2;
    const chosen = this.#rng
      .shuffled(listeners.filter((listener) => Number.isFinite(distance(listener.ip))))
      .toSorted((one, other) => distance(one.ip) - distance(other.ip))
      .find(({ name }) => connectTo(half, name) === 0);
    if (chosen === undefined) return false;
    end.options = new SocketOptions(chosen.socket.options);
    chosen.socket.queue?.push(end);
    return true;
  }

  /** The host that a thread reaches at an address. @throws Refusal if that is outside the cluster */
  hostAt(thread: Thread, { ip, port }: Address): Host {
    const { host, world } = thread;
    if (!isLoopback(ip)) {
      const named = this.#hosts.find(({ index }) => hostAddress(index) === ip);
      if (named !== undefined) return named;
      throw thread.refusal(`connects to ${addressText(ip)}:${port}, which is outside the simulated cluster`);
    }
    const listened = this.#listened.get(port) ?? [];
    if (listened.includes(host)) return host;
    if (!this.isKnown(port)) world.gaps.noteStranger(thread, { ip, port });
    return this.#assigned.get(port) ?? listened[0] ?? host;
  }

  /** The rule of Linux: SO_REUSEADDR shares a port until one socket listens, and SO_REUSEPORT also then. */
  #isTaken(port: number, { host, socket, ip }: Omit<Binding, 'name'>): boolean {
    return this.#openBindings(port).some((other) => {
      if (other.host !== host || other.socket === socket || (ip !== other.ip && ip !== 0 && other.ip !== 0))
        return false;
      const haveBoth = (option: string): boolean => socket.options.isOn(option) && other.socket.options.isOn(option);
      return !haveBoth(OPTION.REUSE_PORT) && !(haveBoth(OPTION.REUSE_ADDRESS) && other.socket.queue === null);
    });
  }

  #listeners(host: Host, port: number): readonly Binding[] {
    return this.#openBindings(port).filter((binding) => binding.host === host && binding.socket.queue !== null);
  }

  #openBindings(port: number): readonly Binding[] {
    const open = this.#bindings.get(port)?.filter(({ name }) => isNameTaken(name)) ?? [];
    if (open.length === 0) this.#bindings.delete(port);
    else this.#bindings.set(port, open);
    return open;
  }
}
