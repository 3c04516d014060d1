import { connect, isIP, type Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import type { DialInside, InnerLine, LineListener } from '#interfaces';
import type { HttpAnswer } from './answer-part.ts';
import type { HttpAnswerReader } from './http-answer-reader.ts';
import type { EncodedRequest } from './http-request.ts';
import type { ClientTls } from './tls-fields.ts';

type Address = Readonly<{ host: string; port: number }>;

/** What the socket of a request saw. `from`: the address that answered; null: there was no answer. */
export type Delivery = { isSent: boolean; from: Address | null; status: number | null };

/** A request that waits for its answer. `settle` is called once. */
export type OpenRequest = Readonly<{
  request: EncodedRequest;
  reader: HttpAnswerReader;
  delivery: Delivery;
  settle: (outcome: HttpAnswer | Error) => void;
}>;

const connectTimeoutMs = 2_000;
const keepAliveMs = 1_000;
/** All sockets read into it, which is much cheaper than a stream. */
const received = Buffer.allocUnsafe(65_536);

/** How an HTTP server is reached. `tls` null: plain HTTP. */
export type HttpWay = Readonly<{ tls: ClientTls | null; dialInside?: DialInside | undefined }>;

/** A connection to an HTTP server, for one request at a time. While it is idle, it does not keep the process alive. */
export class HttpSocket {
  /** One of these two carries the bytes. */
  #socket: Socket | null = null;
  #line: InnerLine | null = null;
  #timer: NodeJS.Timeout | undefined;
  /** Null: it is not connected yet. */
  #peer: Address | null = null;
  #open: OpenRequest | null = null;
  #idleUntilMs = 0;

  constructor({ host, port }: Address, { tls, dialInside }: HttpWay, hostHeader: string) {
    const listener: LineListener = { onBytes: (bytes) => this.#take(bytes), onError: (error) => this.close(error) };
    const line = (tls === null ? dialInside?.({ host, port }, listener) : null) ?? null;
    if (line === null) this.#connect({ host, port }, tls, hostHeader);
    else if (line === 'refused') setImmediate(() => this.close(new Error(`connect ECONNRESET ${host}:${port}`)));
    else {
      this.#line = line;
      this.#peer = { host, port };
    }
  }

  /** Whether it can take another request. */
  get isIdle(): boolean {
    return this.#open === null && performance.now() < this.#idleUntilMs;
  }

  send(open: OpenRequest): void {
    this.#open = open;
    if (this.#peer === null) return;
    open.delivery.isSent = true;
    if (this.#idleUntilMs > 0) this.#socket?.ref().setKeepAlive(true, keepAliveMs);
    (this.#socket ?? this.#line)?.write(open.request.bytes);
  }

  /** An open request fails with `error`. */
  close(error?: Error): void {
    const open = this.#open;
    this.#open = null;
    this.#idleUntilMs = 0;
    clearTimeout(this.#timer);
    this.#socket?.destroy();
    this.#line?.close();
    open?.settle(error ?? new Error('socket hang up'));
  }

  /** With `tls`, the issuer of a certificate is checked but not its host names, because nodes have new addresses in each run. */
  #connect({ host, port }: Address, tls: ClientTls | null, hostHeader: string): void {
    const onread = { buffer: received, callback: (size: number) => this.#take(received.subarray(0, size)) };
    const options = { host, port, onread };
    const socket =
      tls === null
        ? connect(options)
        : connectTls({ ...options, ...tls, ...serverName(hostHeader), checkServerIdentity: () => undefined });
    this.#socket = socket;
    this.#timer = setTimeout(() => this.close(new Error(`timeout after ${connectTimeoutMs} ms`)), connectTimeoutMs);
    socket.on('error', (error) => this.close(error));
    socket.on('end', () => this.#take(null));
    socket.on(tls === null ? 'connect' : 'secureConnect', () => {
      clearTimeout(this.#timer);
      this.#peer = { host: socket.remoteAddress ?? host, port: socket.remotePort ?? port };
      socket.setNoDelay();
      if (this.#open !== null) this.send(this.#open);
    });
  }

  /** `bytes` null: the server has closed the connection. Returns true, so that the socket goes on reading. */
  #take(bytes: Buffer | null): true {
    const open = this.#open;
    if (open === null) this.close();
    else
      try {
        this.#read(open, bytes);
      } catch (error) {
        this.close(error as Error);
      }
    return true;
  }

  #read({ request, reader, delivery, settle }: OpenRequest, bytes: Buffer | null): void {
    const answer = bytes === null ? reader.end() : reader.take(bytes);
    delivery.status = reader.status;
    if (reader.status !== null) delivery.from = this.#peer;
    if (answer === null) return;
    const { idleMs } = reader;
    this.#open = null;
    this.#idleUntilMs = performance.now() + idleMs;
    const unsentBytes = this.#socket?.writableLength ?? this.#line?.unreadBytes() ?? 0;
    // After an early answer, the server would take the rest of the request for the next one.
    if (idleMs === 0 || request.isLast || unsentBytes > 0) this.close();
    else this.#socket?.unref();
    settle(answer);
  }
}

/** TLS names the server as the header `Host` does, unless that is an address. */
function serverName(hostHeader: string): Readonly<{ servername?: string }> {
  const name = hostHeader.replace(/:\d+$/, '');
  return name.startsWith('[') || isIP(name) !== 0 ? {} : { servername: name };
}
