import { once } from 'node:events';
import { type AddressInfo, createServer, type Server } from 'node:net';
import type { Address, DialInside } from '#interfaces';
import type { HeldMessages, Link } from '#nemesis';
import { type LinkQuality, readerOfBadLink } from './bad-connection.ts';
import { GatedStream } from './gated-stream.ts';
import { InnerSocket } from './inner-socket.ts';
import { ProxiedConnection, type ProxiedConnectionParts, type ProxySocket } from './proxied-connection.ts';
import { type LinkSteering, SteeredLink } from './steered-link.ts';

/** Totals since the link was opened. `admitted`: accepted connections; `refused`: connections reset because of a cut. */
export type LinkCounters = Readonly<{ admitted: number; refused: number; passedBytes: number }>;

export type LinkProxyOptions = Readonly<{
  /** The address of this machine on which the link listens (default: 127.0.0.1). */
  host?: string;
  /** Extra delay of everything sent over the link (default: 0). */
  delayMs?: number;
  /** Holds each message of the link until it is released; null: messages pass immediately (default). */
  steering?: LinkSteering | null;
  /** Disturbs messages while the link is bad; null: the link is never bad (default). */
  quality?: LinkQuality | null;
  /** Holds both directions of its connections during scenes; absent: the run has none. */
  gate?: HeldMessages | undefined;
  /** Whether a connection waits a moment for a target that does not listen yet (default: false). */
  redials?: boolean;
}>;

/**
 * A TCP proxy for one directed link. Its address stays the same when its target restarts and when it is cut. A closed
 * socket would free its port for other programs, so a cut link still accepts connections and resets them immediately. Only
 * one node sends over a link, on its own connections, so a cut is one-way.
 */
export class LinkProxy implements AsyncDisposable {
  readonly link: Link;
  readonly #host: string;
  readonly #delayMs: number;
  readonly #steered: SteeredLink | null;
  readonly #quality: LinkQuality | null;
  readonly #gate: HeldMessages | undefined;
  readonly #redials: boolean;
  readonly #server: Server;
  readonly #connections = new Set<ProxiedConnection>();
  #port = 0;
  #target: Address | null = null;
  #isCut = false;
  #admitted = 0;
  #refused = 0;
  #passedBytes = 0;
  /** The latest cut: the connections that it froze, and the refusals that are not its own or were of probes. */
  #frozen: readonly ProxiedConnection[] = [];
  #otherRefusals = 0;
  #dials = 0;
  #awaitedProbes = 0;

  private constructor(
    link: Link,
    { host = '127.0.0.1', delayMs = 0, steering = null, quality = null, gate, redials = false }: LinkProxyOptions,
  ) {
    this.link = link;
    this.#host = host;
    this.#delayMs = delayMs;
    this.#quality = quality;
    this.#gate = gate;
    this.#redials = redials;
    this.#steered = steering === null ? null : new SteeredLink(link, steering);
    this.#server = createServer({ pauseOnConnect: true, allowHalfOpen: true, noDelay: true }, (socket) =>
      this.accept(socket),
    );
  }

  /** Listens on a free port. It passes nothing until it gets a target. */
  static async open(link: Link, options: LinkProxyOptions = {}): Promise<LinkProxy> {
    const proxy = new LinkProxy(link, options);
    proxy.#server.listen(0, proxy.#host);
    await once(proxy.#server, 'listening');
    proxy.#port = (proxy.#server.address() as AddressInfo).port;
    return proxy;
  }

  get address(): Address {
    return { host: this.#host, port: this.#port };
  }

  get isCut(): boolean {
    return this.#isCut;
  }

  get counters(): LinkCounters {
    return { admitted: this.#admitted, refused: this.#refused, passedBytes: this.#passedBytes };
  }

  /** The number of connections that its sender has begun, without those of probes. */
  get dials(): number {
    return this.#dials;
  }

  /** The number of connections that the latest cut has refused or kept from sending, without those of probes. */
  get stopped(): number {
    return Math.max(0, this.#refused - this.#otherRefusals) + this.#frozen.filter(({ holdsData }) => holdsData).length;
  }

  /** Whether a connection has bytes that a cut would drop. */
  get hasPendingData(): boolean {
    return [...this.#connections].some(({ hasPendingData }) => hasPendingData);
  }

  /** Notes that the next connection is a probe. */
  expectProbe(): void {
    this.#otherRefusals += 1;
    this.#awaitedProbes += 1;
  }

  /** False while the sender of a steered link has no connection yet, so that its messages are lost before they are held. */
  get isReady(): boolean {
    return this.#steered === null || this.#steered.isLive || this.#isCut;
  }

  /** Sets the target of new connections; null: they are reset. */
  retarget(target: Address | null): void {
    this.#target = target;
  }

  /** Stops reading the existing connections, which stay open and silent, and refuses new ones. */
  cut(): void {
    if (!this.#isCut) {
      this.#frozen = [...this.#connections];
      this.#otherRefusals = this.#refused;
    }
    this.#isCut = true;
    this.#steered?.cut();
    for (const connection of this.#connections) connection.freeze();
  }

  /** Resets the cut connections, so that nothing sent before or during the cut arrives, and accepts new ones. */
  heal(): void {
    if (!this.#isCut) return;
    this.#isCut = false;
    this.#steered?.heal();
    this.resetConnections();
  }

  resetConnections(): void {
    for (const connection of this.#connections) connection.reset();
  }

  /** Connects a sender in this process, if `to` is the address of the link. */
  readonly dialInside: DialInside = (to, listener) => {
    if (!this.#server.listening || to.host !== this.#host || to.port !== this.#port) return null;
    const socket = new InnerSocket(listener);
    this.accept(socket);
    if (!socket.destroyed) return socket.line;
    socket.line.close();
    return 'refused';
  };

  /** Takes a paused connection of the link's sender. */
  accept(socket: ProxySocket): void {
    if (this.#awaitedProbes > 0) this.#awaitedProbes -= 1;
    else this.#dials += 1;
    if (this.#isCut) {
      this.#refused += 1;
      turnAway(socket);
      return;
    }
    this.#admitted += 1;
    if (this.#target === null) {
      turnAway(socket);
      return;
    }
    const [gate, { from, to }, target] = [this.#gate, this.link, this.#target];
    const connection = new ProxiedConnection({
      source: socket,
      to: target,
      mayListenSoon: () => this.#redials && this.#target === target,
      delayMs: this.#delayMs,
      reader: this.#reader,
      gated: gate && {
        forth: new GatedStream(gate, { from, to }),
        back: new GatedStream(gate, { from: to, to: from }),
      },
      onPassed: (sizeBytes) => {
        this.#passedBytes += sizeBytes;
      },
      onClosed: () => {
        this.#connections.delete(connection);
      },
    });
    this.#connections.add(connection);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.resetConnections();
    if (!this.#server.listening) return;
    this.#server.close();
    await once(this.#server, 'close');
  }

  /** The handler that receives a connection's data instead of its target. */
  get #reader(): ProxiedConnectionParts['reader'] {
    const steered = this.#steered;
    if (steered !== null) return (connection) => steered.reader(connection);
    const quality = this.#quality;
    return quality === null ? null : (connection) => readerOfBadLink(this.link, quality, connection);
  }
}

/** Resets a new connection. */
export function turnAway(socket: ProxySocket): void {
  socket.on('error', () => {}); // the other side may reset it first
  socket.resetAndDestroy();
}
