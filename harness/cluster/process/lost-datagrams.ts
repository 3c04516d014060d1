import { createSocket, type Socket } from 'node:dgram';
import { UsageError, waitUntil } from '#foundation';
import { localHost } from './local-ports.ts';

/** One port of all nodes. `ports`: where their peers are told to find it. `hasDials`: whether a peer has connected to it over TCP. */
export type ProxiedPort = Readonly<{ placeholder: string; ports: readonly number[]; hasDials: () => boolean }>;

/**
 * Notices nodes that send each other UDP, which the proxies do not carry. A port that also gets connections is left alone, because a gossip
 * protocol then falls back on those.
 */
export class LostDatagrams implements Disposable {
  readonly #proxied: readonly ProxiedPort[];
  readonly #sockets: Socket[] = [];
  readonly #reached = new Set<ProxiedPort>();

  /** Create it only after the nodes have started, because one of them may bind such a port itself. */
  constructor(proxied: readonly ProxiedPort[]) {
    this.#proxied = proxied;
    for (const one of proxied) {
      for (const port of one.ports) {
        const socket = createSocket('udp4', () => this.#reached.add(one)).unref();
        this.#sockets.push(socket.on('error', () => undefined).bind(port, localHost));
      }
    }
  }

  /** Waits up to `timeoutMs` for such a datagram. @throws UsageError */
  async refuse(timeoutMs: number): Promise<void> {
    const lost = (): ProxiedPort | undefined => this.#proxied.find((one) => this.#reached.has(one) && !one.hasDials());
    if (this.#sockets.length > 0 && timeoutMs > 0) await waitUntil(() => lost() !== undefined, { timeoutMs });
    const found = lost();
    if (found === undefined) return;
    throw new UsageError(
      `the nodes send each other UDP at ${found.placeholder}, and the proxies between processes carry only TCP. Use --environment sim, or run the nodes in Docker.`,
    );
  }

  [Symbol.dispose](): void {
    for (const socket of this.#sockets.splice(0)) socket.close();
  }
}
