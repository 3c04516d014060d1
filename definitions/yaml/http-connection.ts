import type { DialInside } from '#interfaces';
import { withKind } from '../clients/error-kind.ts';
import { NotConnected } from '../definition.ts';
import type { HttpAnswer } from './answer-part.ts';
import { HttpAnswerReader } from './http-answer-reader.ts';
import { encodedRequest, type HttpRequest } from './http-request.ts';
import { type Delivery, HttpSocket, type HttpWay } from './http-socket.ts';
import type { ClientTls } from './tls-fields.ts';

/** The sockets without an open request, by address. */
export type IdleSockets = Map<string, HttpSocket[]>;

export type HttpConnectionOptions = Readonly<{
  /** The idle sockets of several clients, which stay open when one of them is closed (default: it has its own). */
  shared?: IdleSockets;
  /** How many idle sockets are kept for each address (default: 1). */
  idleMax?: number;
  /** Default: each connection is a socket. */
  dialInside?: DialInside | undefined;
}>;

/**
 * The HTTP connections of one client. It sends each request once: a request that was repeated silently could take effect twice. It does not
 * use `node:http`, which would take a third of the CPU time of a simulation's controller.
 */
export class HttpConnection {
  readonly #way: HttpWay;
  readonly #idle: IdleSockets;
  readonly #sharesIdle: boolean;
  readonly #idleMax: number;
  readonly #busy = new Set<HttpSocket>();
  #isClosed = false;

  constructor(tls: ClientTls | null, { shared, idleMax = 1, dialInside }: HttpConnectionOptions = {}) {
    this.#idleMax = idleMax;
    this.#way = { tls, dialInside };
    this.#idle = shared ?? new Map();
    this.#sharesIdle = shared !== undefined;
  }

  /**
   * Fills in `delivery` as the request proceeds. `limitMs`: the time for the answer (default: until the connection is closed).
   * @throws NotConnected when no connection was made, so that nothing was sent; NoAnswer after `limitMs`
   */
  send(given: HttpRequest, delivery: Delivery, limitMs: number | null = null): Promise<HttpAnswer> {
    return new Promise((resolve, reject) => {
      const address = `${given.host}:${given.port}`;
      if (this.#isClosed) throw new NotConnected(`no connection to ${address}: the client is closed`);
      const request = encodedRequest(given, this.#way.tls === null ? 80 : 443);
      const socket = this.#takeIdle(address) ?? new HttpSocket(given, this.#way, request.hostHeader);
      const giveUp = (): void => socket.close(new NoAnswer(`${address} did not answer within ${limitMs} ms`));
      const limit = limitMs === null ? undefined : setTimeout(giveUp, limitMs);
      const settle = (outcome: HttpAnswer | Error): void => {
        clearTimeout(limit);
        this.#busy.delete(socket);
        if (outcome instanceof Error)
          return reject(
            delivery.isSent
              ? withKind(outcome, 'closed')
              : new NotConnected(`no connection to ${address}: ${outcome.message}`),
          );
        const idle = this.#idle.get(address) ?? [];
        if (idle.push(socket) > this.#idleMax) idle.shift()?.close();
        this.#idle.set(address, idle);
        resolve(outcome);
      };
      this.#busy.add(socket);
      socket.send({ request, reader: new HttpAnswerReader(given.method), delivery, settle });
    });
  }

  close(): void {
    this.#isClosed = true;
    for (const socket of [...this.#busy, ...(this.#sharesIdle ? [] : this.#idle.values())].flat()) socket.close();
  }

  #takeIdle(address: string): HttpSocket | null {
    const socket = this.#idle.get(address)?.pop();
    if (socket === undefined || socket.isIdle) return socket ?? null;
    socket.close();
    return this.#takeIdle(address);
  }
}

/** A request was sent, and its time ended. It may still have an effect. */
export class NoAnswer extends Error {
  override readonly name = 'NoAnswer';
  readonly errorKind = 'timeout';
}
