import { Agent, type ClientRequest, type IncomingMessage, request } from 'node:http';
import { Agent as TlsAgent } from 'node:https';
import { NotConnected } from '../definition.ts';
import type { HttpAnswer } from './answer-part.ts';
import type { ClientTls } from './tls-fields.ts';

export type HttpRequest = Readonly<{
  host: string;
  port: number;
  method: string;
  /** Path and query. */
  target: string;
  headers: Readonly<Record<string, string>>;
  body: string | null;
}>;

/** What the socket of a request saw. `from`: the address that answered; null: there was no answer. */
export type Delivery = {
  isSent: boolean;
  from: Readonly<{ host: string; port: number }> | null;
  status: number | null;
};

const connectTimeoutMs = 2_000;
const answerBytesMax = 10_000_000;

/** The HTTP connection of one client. It sends each request once: a request that was repeated silently could take effect twice. */
export class HttpConnection {
  readonly #agent: Agent;
  readonly #protocol: 'http:' | 'https:';
  readonly #open = new Set<ClientRequest>();

  /** With `tls`, the issuer of a certificate is checked but not its host names, because nodes have new addresses in each run. */
  constructor(tls: ClientTls | null) {
    const options = { keepAlive: true, maxSockets: 1 };
    this.#agent =
      tls === null ? new Agent(options) : new TlsAgent({ ...options, ...tls, checkServerIdentity: () => undefined });
    this.#protocol = tls === null ? 'http:' : 'https:';
  }

  /**
   * Fills in `delivery` as the request proceeds. `limitMs`: the time for the answer (default: until the connection is closed).
   * @throws NotConnected when no connection was made, so that nothing was sent; NoAnswer after `limitMs`
   */
  async send(
    { host, port, method, target, headers, body }: HttpRequest,
    delivery: Delivery,
    limitMs: number | null = null,
  ): Promise<HttpAnswer> {
    const { promise, resolve, reject } = Promise.withResolvers<HttpAnswer>();
    const length = body === null ? {} : { 'Content-Length': String(Buffer.byteLength(body)) };
    const sent = request({
      agent: this.#agent,
      protocol: this.#protocol,
      host,
      port,
      method,
      path: target,
      headers: { ...headers, ...length },
    });
    this.#open.add(sent);
    const failed = (error: Error): void =>
      reject(delivery.isSent ? error : new NotConnected(`no connection to ${host}:${port}: ${error.message}`));
    const timer = setTimeout(() => {
      if (!delivery.isSent) sent.destroy(new Error(`timeout after ${connectTimeoutMs} ms`));
    }, connectTimeoutMs);
    const giveUp = (): void => {
      failed(new NoAnswer(`${host}:${port} did not answer within ${limitMs} ms`));
      sent.destroy();
    };
    const limit = limitMs === null ? undefined : setTimeout(giveUp, limitMs);
    sent.on('socket', (socket) => {
      delivery.isSent = !socket.connecting;
      if (delivery.isSent) return;
      socket.once(this.#protocol === 'http:' ? 'connect' : 'secureConnect', () => {
        delivery.isSent = true;
      });
    });
    sent.on('error', failed);
    sent.on('response', (answer) => {
      const { remoteAddress = host, remotePort = port } = answer.socket;
      delivery.from = { host: remoteAddress, port: remotePort };
      delivery.status = answer.statusCode ?? null;
      void bodyOf(answer).then((text) => resolve(answerFrom(answer, text)), reject);
    });
    sent.end(body ?? undefined);
    try {
      return await promise;
    } finally {
      clearTimeout(timer);
      clearTimeout(limit);
      this.#open.delete(sent);
    }
  }

  close(): void {
    for (const sent of this.#open) sent.destroy();
    this.#agent.destroy();
  }
}

/** A request was sent, and its time ended. It may still have an effect. */
export class NoAnswer extends Error {
  override readonly name = 'NoAnswer';
}

function answerFrom({ statusCode = 0, headers }: IncomingMessage, body: string): HttpAnswer {
  return { status: statusCode, headers, body };
}

async function bodyOf(answer: IncomingMessage): Promise<string> {
  const chunks: Buffer[] = [];
  let sizeBytes = 0;
  for await (const chunk of answer as AsyncIterable<Buffer>) {
    sizeBytes += chunk.length;
    if (sizeBytes > answerBytesMax) throw new Error(`the answer is larger than ${answerBytesMax} bytes`);
    chunks.push(chunk);
  }
  return Buffer.concat(chunks).toString();
}
