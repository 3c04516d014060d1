import { once } from 'node:events';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { markedBytes } from './marked-bytes.ts';

export type CuttingProxyParts = Readonly<{
  /** The local address on which the proxy listens. It uses the same ports as the node. */
  host: string;
  target: Readonly<{ host: string; ports: readonly number[] }>;
  /** The value of the request whose connection is cut. */
  value: number;
}>;

/**
 * A proxy between a client and its node. It forwards everything, but closes a connection right after forwarding the request
 * with a given value, before any response. It counts how often that request arrives.
 */
export class CuttingProxy implements AsyncDisposable {
  /** How often the request arrived. */
  arrivals = 0;
  readonly #parts: CuttingProxyParts;
  readonly #forms: readonly Buffer[];
  readonly #servers: Server[] = [];
  readonly #sockets = new Set<Socket>();

  private constructor(parts: CuttingProxyParts) {
    this.#parts = parts;
    this.#forms = markedBytes(parts.value);
  }

  /** Rejects when another program uses one of the ports. */
  static async open(parts: CuttingProxyParts): Promise<CuttingProxy> {
    const proxy = new CuttingProxy(parts);
    try {
      for (const port of parts.target.ports) await proxy.#listen(port);
      return proxy;
    } catch (error) {
      await proxy[Symbol.asyncDispose]();
      throw error;
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const socket of this.#sockets) socket.destroy();
    await Promise.all(
      this.#servers.map((server) => new Promise<void>((resolve) => void server.close(() => resolve()))),
    );
  }

  async #listen(port: number): Promise<void> {
    const server = createServer((client) => this.#join(client, port));
    this.#servers.push(server);
    await once(server.listen(port, this.#parts.host), 'listening');
  }

  #join(client: Socket, port: number): void {
    const node = connect({ host: this.#parts.target.host, port });
    const end = (): void => {
      client.destroy();
      node.destroy();
    };
    for (const socket of [client, node]) {
      this.#sockets.add(socket);
      socket.on('error', end);
      socket.on('close', () => {
        this.#sockets.delete(socket);
        end();
      });
    }
    let isCut = false;
    let seen = Buffer.alloc(0);
    client.on('data', (chunk: Buffer) => {
      seen = Buffer.concat([seen, chunk]);
      const isMarked = this.#forms.some((form) => seen.includes(form));
      if (isMarked && !isCut) {
        this.arrivals += 1;
        isCut = true;
      }
      seen = isMarked ? Buffer.alloc(0) : seen.subarray(-longestForm);
      // The node gets the whole request before its connection ends, and may perform it.
      node.write(chunk, () => {
        if (isCut) setTimeout(end, cutAfterMs);
      });
    });
    node.on('data', (chunk: Buffer) => {
      if (!isCut) client.write(chunk);
    });
  }
}

const longestForm = 32;
const cutAfterMs = 100;
