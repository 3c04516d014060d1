import { connect, type Socket } from 'node:net';
import { encodeFrameOf, FrameReader } from '../framing.ts';
import type { Message } from '../protocol/messages.ts';
import type { Logger } from './logger.ts';
import { type PeerFrame, peerFrames } from './peer-frames.ts';
import { type PeerHello, peerFrameBytesMax } from './peer-protocol.ts';
import type { PeerTraffic } from './peer-traffic.ts';

const pingEveryMs = 250;
const silenceMaxMs = 1_500;
const reviewEveryMs = 50;
/** The time between two dials doubles from `reviewEveryMs` up to this limit while the peer does not answer. */
const redialMaxMs = 400;
/** Each wait varies randomly by this fraction. Otherwise all nodes would dial a lost peer at the same moments, and delay other messages. */
const redialSpread = 0.25;
const queuedBytesMax = peerFrameBytesMax;

/**
 * The outbound connection to one peer. Messages are dropped, as a network may do, while there is no connection and while the peer
 * reads too slowly. If a peer does not answer pings, the connection is replaced.
 */
export class PeerLink {
  readonly #address: Readonly<{ host: string; port: number }>;
  readonly #hello: PeerHello;
  readonly #logger: Logger;
  readonly #traffic: PeerTraffic;
  readonly #timer: NodeJS.Timeout;
  #socket: Socket | null = null;
  #isOpen = false;
  #heardAtMs = 0;
  #dialAtMs = 0;
  #redialMs = reviewEveryMs;
  #pingedAtMs = 0;
  #hasStopped = false;

  constructor(
    address: Readonly<{ host: string; port: number }>,
    hello: PeerHello,
    traffic: PeerTraffic,
    logger: Logger,
  ) {
    this.#address = address;
    this.#hello = hello;
    this.#traffic = traffic;
    this.#logger = logger;
    this.#timer = setInterval(() => this.#review(), reviewEveryMs);
    this.#dial();
  }

  send(messages: readonly Message[]): void {
    if (!this.#isWritable) return;
    for (const frame of peerFrames(messages)) this.#write(frame);
  }

  /** The peer has connected to this node, so it is up: the next dial does not wait. */
  onPeerSeen(): void {
    this.#resetBackoff();
    if (this.#socket === null && !this.#hasStopped) this.#dial();
  }

  stop(): void {
    this.#hasStopped = true;
    clearInterval(this.#timer);
    this.#socket?.destroy();
  }

  get #isWritable(): boolean {
    return this.#isOpen && (this.#socket?.writableLength ?? queuedBytesMax) < queuedBytesMax;
  }

  #write({ json, messages }: PeerFrame): void {
    if (!this.#isWritable) return;
    const bytes = encodeFrameOf(json);
    this.#traffic.sent(messages, bytes.length);
    this.#socket?.write(bytes);
  }

  #dial(): void {
    const socket = connect({ ...this.#address, noDelay: true });
    const reader = new FrameReader(64);
    this.#socket = socket;
    this.#heardAtMs = performance.now();
    this.#dialAtMs = this.#heardAtMs + this.#redialMs * (1 + redialSpread * (2 * Math.random() - 1));
    this.#redialMs = Math.min(2 * this.#redialMs, redialMaxMs);
    // a proxy accepts connections even if the peer is down
    let hasAnswered = false;
    socket.on('connect', () => {
      this.#isOpen = true;
      this.#write({ json: JSON.stringify(this.#hello), messages: 0 });
    });
    socket.on('data', (chunk: Buffer) => {
      hasAnswered = true;
      this.#heardAtMs = performance.now();
      this.#resetBackoff();
      try {
        reader.push(chunk);
      } catch {
        socket.destroy();
      }
    });
    socket.on('error', () => socket.destroy());
    socket.on('close', () => {
      if (this.#socket !== socket) return;
      if (hasAnswered) this.#logger.info('lost a peer', { peer: this.#hello.to });
      this.#socket = null;
      this.#isOpen = false;
    });
  }

  #resetBackoff(): void {
    this.#redialMs = reviewEveryMs;
    this.#dialAtMs = 0;
  }

  #review(): void {
    const nowMs = performance.now();
    if (this.#hasStopped) return;
    if (this.#socket === null) {
      if (nowMs >= this.#dialAtMs) this.#dial();
    } else if (nowMs - this.#heardAtMs > silenceMaxMs) {
      this.#socket.destroy();
    } else if (nowMs - this.#pingedAtMs >= pingEveryMs) {
      this.#pingedAtMs = nowMs;
      this.#write({ json: String(Math.round(nowMs)), messages: 0 });
    }
  }
}
