import { connect, type Socket } from 'node:net';
import type { Duplex } from 'node:stream';
import type { Address } from '#interfaces';
import { DelayLine } from './delay-line.ts';
import type { GatedStream } from './gated-stream.ts';
import type { SteeredConnection } from './steered-link.ts';

/** What a proxy needs of a socket. */
export type ProxySocket = Duplex & Readonly<{ connecting: boolean; resetAndDestroy(): unknown }>;

export type ProxiedConnectionParts = Readonly<{
  /** An accepted socket, still paused and half open. */
  source: ProxySocket;
  to: Address;
  /** Delay of everything from the source. The way back has none. */
  delayMs: number;
  /** Receives the source's data instead of the target; null: the target receives it. */
  reader: ((connection: SteeredConnection) => (chunk: Buffer) => void) | null;
  /** The ways from the source and back to it; absent: no scene holds them. */
  gated?: Readonly<Record<'forth' | 'back', GatedStream>> | undefined;
  /** Whether the target still runs, and so may be about to listen. Absent: a refusal is final. */
  mayListenSoon?(): boolean;
  /** Called when bytes were passed on, in either direction. */
  onPassed(sizeBytes: number): void;
  onClosed(): void;
}>;

/**
 * A proxy has accepted the connection before its target refuses it. Many programs retry a refusal at once, but take a reset for the death of
 * their peer. So the proxy retries in their place, which looks like a slow network.
 */
const redial = { everyMs: 50, attemptsMax: 20 } as const;

/**
 * One connection through a link proxy, between `source` and `target`. Data that one side does not take is not read from the other,
 * so only the stream's buffer and the delay line hold data. A frozen connection looks like a silent network to both sides: open,
 * but nothing arrives.
 */
export class ProxiedConnection implements SteeredConnection {
  readonly #source: ProxySocket;
  readonly #target: Socket;
  readonly #line: DelayLine;
  readonly #parts: ProxiedConnectionParts;
  #isDialing = true;
  #redials = 0;
  #isFrozen = false;
  #hasLostData = false;

  constructor(parts: ProxiedConnectionParts) {
    this.#parts = parts;
    this.#source = parts.source;
    this.#target = connect({ ...parts.to, allowHalfOpen: true, noDelay: true });
    this.#line = new DelayLine(parts.delayMs);
    const source = this.#source;
    const target = this.#target;
    const onSent = parts.reader?.(this) ?? ((chunk: Buffer) => this.send(chunk));
    this.#join(source, target, onSent, () => this.#line.push(0, () => this.#unlessFrozen(() => target.end())));
    this.#join(
      target,
      source,
      (chunk) => this.#write(chunk, source),
      () => this.#unlessFrozen(() => source.end()),
    );
    this.#source.pause();
    this.#target.once('connect', () => {
      this.#isDialing = false;
      this.#pace();
    });
  }

  get isLive(): boolean {
    const sockets = [this.#source, this.#target];
    return !this.#isFrozen && sockets.every(({ destroyed, readableEnded }) => !destroyed && !readableEnded);
  }

  /** Whether a side has sent something that the frozen connection holds back. */
  get holdsData(): boolean {
    return this.#isFrozen && (this.#hasLostData || this.#source.readableLength + this.#target.readableLength > 0);
  }

  /** Whether bytes were read from one side, and the other has not taken them yet. */
  get hasPendingData(): boolean {
    return !this.#line.isEmpty || this.#source.writableLength > 0 || this.#target.writableLength > 0;
  }

  handOn(bytes: Buffer): void {
    if (!this.#isFrozen) this.#write(bytes, this.#target);
  }

  send(bytes: Buffer): void {
    this.#line.push(bytes.length, () => {
      this.handOn(bytes);
      this.#pace();
    });
  }

  /**
   * Stops all data. A connection that is still being made, or has bytes waiting, is reset instead, because they would otherwise
   * arrive later.
   */
  freeze(): void {
    this.#isFrozen = true;
    this.#source.pause();
    this.#target.pause();
    if (!this.#isDialing && !this.hasPendingData) return;
    this.#hasLostData = true;
    this.reset();
  }

  /** Ends the connection immediately. Both sides see a reset, and data in flight is dropped. */
  reset(): void {
    this.#line.clear();
    for (const socket of [this.#source, this.#target]) {
      // Node cannot reset a socket while it sends its end. The socket would never close, and the process would never exit.
      if (socket.connecting || (socket.writableEnded && !socket.writableFinished)) socket.destroy();
      else if (!socket.destroyed) socket.resetAndDestroy();
    }
  }

  #join(from: ProxySocket, to: ProxySocket, onData: (chunk: Buffer) => void, onEnd: () => void): void {
    const gated = this.#parts.gated?.[from === this.#source ? 'forth' : 'back'];
    from.on('data', (chunk: Buffer) => {
      if (gated === undefined) onData(chunk);
      else gated.send(() => this.#unlessFrozen(() => to.destroyed || onData(chunk)));
      this.#pace();
    });
    // A frozen connection hides the end of one side from the other. Healing resets it.
    to.on('drain', () => this.#pace());
    from.on('end', () => (gated === undefined ? onEnd() : gated.end(onEnd)));
    from.on('error', ({ code }: NodeJS.ErrnoException) => {
      if (code === 'ECONNREFUSED' && this.#mayRedial) setTimeout(() => this.#redial(), redial.everyMs).unref();
      else this.#unlessFrozen(() => this.reset());
    });
    from.on('close', () => {
      if (to.closed) this.#parts.onClosed();
    });
  }

  get #mayRedial(): boolean {
    return this.#redials < redial.attemptsMax && !this.#source.destroyed && this.#parts.mayListenSoon?.() === true;
  }

  #redial(): void {
    if (this.#mayRedial) this.#target.connect(this.#parts.to);
    else this.reset();
    this.#redials += 1;
  }

  /** Reads from each side as much as the other can take. */
  #pace(): void {
    if (this.#isFrozen || this.#isDialing) return;
    const source = this.#source;
    const target = this.#target;
    if (this.#line.isFull || target.writableNeedDrain) source.pause();
    else source.resume();
    if (source.writableNeedDrain) target.pause();
    else target.resume();
  }

  #write(bytes: Buffer, to: ProxySocket): void {
    this.#parts.onPassed(bytes.length);
    to.write(bytes);
  }

  #unlessFrozen(act: () => void): void {
    if (!this.#isFrozen) act();
  }
}
