import { once } from 'node:events';
import { connect, type Socket } from 'node:net';
import { NotConnected } from '../definition.ts';
import { withKind } from './error-kind.ts';

/** The first answer in the received data: its request, and its length in bytes. */
export type Answer<T> = Readonly<{ id: string | number; answer: T; bytes: number }>;

/** Reads one answer; null: it is not complete yet. */
export type ReadAnswer<T> = (received: Buffer) => Answer<T> | null;

const connectTimeoutMs = 2_000;
const silenceMaxMs = 10_000;

/**
 * A connection for Ballotproof's own small clients. It sends each request once and never reconnects: after the first error
 * every request fails. Unexpected responses are dropped.
 */
export class TcpConnection<T> {
  readonly #socket: Socket;
  readonly #waiting = new Map<string | number, PromiseWithResolvers<T>>();
  #received: Buffer = Buffer.alloc(0);
  #end: Error | null = null;

  private constructor(socket: Socket, read: ReadAnswer<T>) {
    this.#socket = socket;
    socket.on('data', (chunk) => this.#receive(chunk, read));
    socket.on('error', (error) => this.#fail(error));
    socket.on('close', () => this.#fail(new Error('the server closed the connection')));
    socket.setTimeout(silenceMaxMs, () => {
      if (this.#waiting.size > 0) socket.destroy(withKind(new Error(`no answer within ${silenceMaxMs} ms`), 'timeout'));
    });
  }

  /** @throws NotConnected when there is no connection, so that nothing was sent */
  static async open<T>(host: string, port: number, read: ReadAnswer<T>): Promise<TcpConnection<T>> {
    if (host === '') throw new NotConnected('no address'); // Node would connect to localhost
    const socket = connect({ host, port, noDelay: true });
    try {
      await once(socket, 'connect', { signal: AbortSignal.timeout(connectTimeoutMs) });
    } catch (error) {
      socket.on('error', () => undefined).destroy();
      throw new NotConnected(`no connection to port ${port}`, { cause: error });
    }
    return new TcpConnection(socket, read);
  }

  /** False after the first error. */
  get isOpen(): boolean {
    return this.#end === null;
  }

  /** Sends a request and returns the answer with the same `id`. */
  ask(id: string | number, request: string | Buffer): Promise<T> {
    if (this.#end !== null) return Promise.reject(this.#end);
    const answer = Promise.withResolvers<T>();
    this.#waiting.set(id, answer);
    this.#socket.write(request);
    return answer.promise;
  }

  /** Sends a message that has no response. */
  tell(message: string | Buffer): void {
    if (this.#end === null) this.#socket.write(message);
  }

  close(): void {
    this.#socket.destroy();
  }

  #receive(chunk: Buffer, read: ReadAnswer<T>): void {
    this.#received = this.#received.length === 0 ? chunk : Buffer.concat([this.#received, chunk]);
    try {
      for (let found = read(this.#received); found !== null; found = read(this.#received)) {
        this.#received = this.#received.subarray(found.bytes);
        this.#waiting.get(found.id)?.resolve(found.answer);
        this.#waiting.delete(found.id);
      }
    } catch (error) {
      this.#socket.destroy(error instanceof Error ? error : new Error(String(error)));
    }
  }

  #fail(error: Error): void {
    this.#end ??= withKind(error, 'closed');
    for (const { reject } of this.#waiting.values()) reject(error);
    this.#waiting.clear();
  }
}
