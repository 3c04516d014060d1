import type { Host } from '../host.ts';
import { MS, SECOND } from '../linux.ts';
import type { Refusal } from '../refusal.ts';
import type { Thread } from '../thread.ts';
import { type Address, addressText, hostAddress, isLoopback } from './addresses.ts';
import type { ConnectionEnd } from './connection-end.ts';
import { connectTo, isNameTaken, listenAs } from './unix-sockets.ts';

/** Each host has its own range, so that a port that the kernel chose names its host too. */
const ephemeral = { from: 32_768, perHost: 1000 } as const;
/** How long a node may take to open a port that was dialled. A client counts only when all nodes are up. */
const strangerNs = { ofNode: 5 * SECOND, ofClient: 100 * MS } as const;

/**
 * Who listens where. Definitions are written for processes on one machine, so a port on 127.0.0.1 leads to the host that has it. A node's
 * name and its address in 10.0.0.0/24 lead to that node.
 */
export class Ports {
  readonly #hosts: readonly Host[];
  readonly #assigned = new Map<number, Host>();
  /** For each host, the ports on which it has listened, with the connections that it has not accepted. */
  readonly #listeners: readonly Map<number, ConnectionEnd[]>[];
  readonly #drawn: number[];
  /** Dialled ports that belong to no host so far. */
  readonly #strangers = new Map<number, Readonly<{ refusal: Refusal; untilNs: number }>>();

  constructor(hosts: readonly Host[]) {
    this.#hosts = hosts;
    this.#listeners = hosts.map(() => new Map());
    this.#drawn = hosts.map(() => 0);
  }

  assign(host: Host, ports: readonly number[]): void {
    for (const port of ports) this.#assigned.set(port, host);
  }

  drawEphemeral(host: Host): number {
    const count = this.#drawn[host.index] ?? 0;
    this.#drawn[host.index] = count + 1;
    const port = ephemeral.from + host.index * ephemeral.perHost + (count % ephemeral.perHost);
    return this.isOpen(host, port) ? this.drawEphemeral(host) : port;
  }

  isOpen(host: Host, port: number): boolean {
    return this.#of(host).has(port) && isNameTaken(nameOf(host, port));
  }

  openAt(host: Host): readonly number[] {
    return [...this.#of(host).keys()].filter((port) => this.isOpen(host, port));
  }

  /** Returns the queue of the new listener; null: the port is in use. */
  listen(host: Host, port: number, socket: number): ConnectionEnd[] | null {
    if (listenAs(socket, nameOf(host, port)) !== 0) return null;
    const queue: ConnectionEnd[] = [];
    this.#of(host).set(port, queue);
    this.#strangers.delete(port);
    return queue;
  }

  /** Joins `socket` to the listener of an arriving connection. Returns whether there is one. */
  admit(end: ConnectionEnd, socket: number): boolean {
    const queue = this.#of(end.host).get(end.address.port);
    if (queue === undefined || connectTo(socket, nameOf(end.host, end.address.port)) !== 0) return false;
    queue.push(end);
    return true;
  }

  /** The host that a thread reaches at an address. @throws Refusal if that is outside the cluster */
  hostAt(thread: Thread, { ip, port }: Address): Host {
    const { host, world } = thread;
    const refusal = (): Refusal =>
      thread.refusal(`connects to ${addressText(ip)}:${port}, which is outside the simulated cluster`);
    if (!isLoopback(ip)) {
      const named = this.#hosts.find(({ index }) => hostAddress(index) === ip);
      if (named === undefined) throw refusal();
      return named;
    }
    if (this.#of(host).has(port)) return host;
    const owner = this.#assigned.get(port) ?? this.#hosts.find((other) => this.#of(other).has(port));
    // While a node is not up, a client only gets a refused connection: the failed start says more.
    const isBlamed = (): boolean => host.isNode || world.nodes.every((node) => this.openAt(node).length > 0);
    if (owner === undefined && !this.#strangers.has(port) && isBlamed()) {
      const untilNs = world.agenda.nowNs + (host.isNode ? strangerNs.ofNode : strangerNs.ofClient);
      this.#strangers.set(port, { refusal: refusal(), untilNs });
    }
    return owner ?? host;
  }

  /** @throws Refusal if a port was dialled long ago, and no host has listened on it since */
  refuseStrangers(nowNs: number): void {
    for (const { refusal, untilNs } of this.#strangers.values()) if (untilNs <= nowNs) throw refusal;
  }

  #of({ index }: Host): Map<number, ConnectionEnd[]> {
    return this.#listeners[index] as Map<number, ConnectionEnd[]>;
  }
}

function nameOf({ index }: Host, port: number): string {
  return `${index}/${port}`;
}
