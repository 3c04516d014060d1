import { once } from 'node:events';
import { type AddressInfo, createServer, type Server, type Socket } from 'node:net';
import { invariant } from '#foundation';
import { clientsSender } from '#nemesis';
import { turnAway } from '../injectors/links/link-proxy.ts';
import type { ProxyNetwork } from '../injectors/links/proxy-network.ts';
import { localHost } from './local-ports.ts';

export type NamedPortParts = Readonly<{
  nodes: readonly string[];
  /** The links that lead to this port of the nodes. */
  network: ProxyNetwork;
  /** The node that opened a connection, or `clientsSender`; null: somebody else did, or it is already closed. */
  senderOf(socket: Socket): string | null;
}>;

/**
 * A further port of all local processes. Many systems, such as etcd, need one address of a node that is the same for all its peers. So
 * each node has one advertised address, which passes a connection to the link from its sender.
 */
export class NamedPort implements AsyncDisposable {
  readonly network: ProxyNetwork;
  readonly #parts: NamedPortParts;
  readonly #servers = new Map<string, Server>();
  readonly #ports = new Map<string, number>();

  constructor(parts: NamedPortParts) {
    this.#parts = parts;
    this.network = parts.network;
  }

  async listen(): Promise<void> {
    for (const node of this.#parts.nodes) {
      const server = createServer({ pauseOnConnect: true, allowHalfOpen: true, noDelay: true }, (socket) =>
        this.#pass(socket, node),
      );
      this.#servers.set(node, server);
      await once(server.listen(0, localHost), 'listening');
      this.#ports.set(node, (server.address() as AddressInfo).port);
    }
  }

  /** The `host:port` of each node. It stays the same when the node restarts. */
  get advertised(): Readonly<Record<string, string>> {
    return Object.fromEntries([...this.#ports].map(([node, port]) => [node, `${localHost}:${port}`]));
  }

  advertisedPort(node: string): number {
    const port = this.#ports.get(node);
    invariant(port !== undefined, 'each node has an advertised port', { node });
    return port;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const server of this.#servers.values()) server.close();
    await this.network[Symbol.asyncDispose]();
  }

  #pass(socket: Socket, to: string): void {
    const { nodes, network, senderOf } = this.#parts;
    const sender = senderOf(socket);
    // An unknown sender may be a node that is cut off.
    if (sender === null && nodes.some((from) => from !== to && network.proxy({ from, to }).isCut)) turnAway(socket);
    else network.proxy({ from: sender === null || sender === to ? clientsSender : sender, to }).accept(socket);
  }
}
