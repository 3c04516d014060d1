import { createConnection, createServer, type Server, type Socket } from 'node:net';

/** Loopback proxies that delay all traffic. */
export class DelayedLinks implements AsyncDisposable {
  readonly #servers: readonly Server[];
  readonly #sockets = new Set<Socket>();
  readonly #delayMs: number;

  /** Listens on `ports[index]` for the server on `targets[index]`. `delayMs`: in each direction. */
  constructor(ports: readonly number[], targets: readonly number[], delayMs: number) {
    this.#delayMs = delayMs;
    this.#servers = ports.map((port, index) =>
      createServer((near) => {
        const far = createConnection({ host: '127.0.0.1', port: targets[index] ?? 0 });
        this.#pass(near, far);
        this.#pass(far, near);
      }).listen(port, '127.0.0.1'),
    );
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const socket of this.#sockets) socket.destroy();
    await Promise.all(this.#servers.map((server) => new Promise((resolve) => server.close(resolve))));
  }

  /** Forwards all data, and the end of the stream, after the delay. Timers of equal length fire in order. */
  #pass(from: Socket, to: Socket): void {
    this.#sockets.add(from);
    from.setNoDelay(true);
    from.on('data', (chunk) => setTimeout(() => to.write(chunk), this.#delayMs));
    from.on('close', () => {
      this.#sockets.delete(from);
      setTimeout(() => to.destroy(), this.#delayMs);
    });
    // a node that restarts connects again
    from.on('error', () => from.destroy());
  }
}
