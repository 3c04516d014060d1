import type { ClusterNode } from '#interfaces';
import { NodeDirectory } from '../nodes/node-directory.ts';
import type { IdleSockets } from './http-connection.ts';
import { HttpPatience } from './http-patience.ts';

/** The nodes of a cluster, and the node to which the clients of each node send their writes. All sessions of a run share it. */
export class HttpRoutes {
  readonly nodes: NodeDirectory = new NodeDirectory();
  readonly patience: HttpPatience = new HttpPatience();
  /** Each question for the leader has a new session. A new connection would cost more than the question, so they share these. In a dense simulation, all requests do. */
  readonly askedSockets: IdleSockets = new Map();
  /** By the clients' own node. `isNew`: no operation has gone there yet. */
  readonly #moved = new Map<string, Readonly<{ to: string; isNew: boolean }>>();

  /**
   * The nodes in the order in which an operation tries them. Reads begin at the client's own node, so that its stale answers are seen,
   * unless they are the next operation after a refused write. They go on at the node that takes the client's writes.
   */
  order(home: ClusterNode, { isWrite }: Readonly<{ isWrite: boolean }>): readonly ClusterNode[] {
    const moved = this.#moved.get(home.name);
    if (moved?.isNew === true) this.#moved.set(home.name, { ...moved, isNew: false });
    const nodes = this.from(home, moved?.to ?? home.name);
    return isWrite || moved?.isNew === true ? nodes : [home, ...nodes.filter((node) => node !== home)];
  }

  /** All known nodes, beginning with `first`. */
  from(home: ClusterNode, first: string): readonly ClusterNode[] {
    const names = home.all.includes(home.name) ? home.all : [home.name];
    const start = Math.max(0, names.indexOf(first));
    // `flatMap` is slower, and each operation comes here.
    return names
      .map((_, step) => names[(start + step) % names.length] ?? '')
      .map((name) => (name === home.name ? home : this.nodes.named(name)))
      .filter((node) => node !== null);
  }

  /** The clients of `home` send their next operation to the node after `left`. */
  leave(home: ClusterNode, left: string): void {
    const [, next = home] = this.from(home, left);
    this.#moved.set(home.name, { to: next.name, isNew: true });
  }

  /** The clients of `home` send their writes to `node`. */
  stay(home: ClusterNode, node: string): void {
    this.#moved.set(home.name, { to: node, isNew: false });
  }
}
