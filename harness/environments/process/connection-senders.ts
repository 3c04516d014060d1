import type { Socket } from 'node:net';
import { establishedConnections, socketsOf } from './direct-connections.ts';

export type NodeProcesses = Readonly<{ node: string; pids(): readonly number[] }>;

/** Finds the node that opened a connection to this process. */
export class ConnectionSenders {
  readonly #nodes: () => readonly NodeProcesses[];
  /** Listing the processes of the nodes is slow, so the last list is tried first. */
  #known: readonly Readonly<{ node: string; pid: number }>[] = [];

  constructor(nodes: () => readonly NodeProcesses[]) {
    this.#nodes = nodes;
  }

  /** Null: no node has the other end of `socket`. */
  senderOf({ remotePort, localPort }: Socket): string | null {
    const isPort = (address: string, port?: number): boolean => Number.parseInt(address.slice(-4), 16) === port;
    const end = establishedConnections().find(
      ({ local, remote }) => isPort(local, remotePort) && isPort(remote, localPort),
    );
    if (end === undefined) return null;
    const owner = (): string | undefined => this.#known.find(({ pid }) => socketsOf(pid).includes(end.inode))?.node;
    const known = owner();
    if (known !== undefined) return known;
    this.#known = this.#nodes().flatMap((each) => each.pids().map((pid) => ({ node: each.node, pid })));
    return owner() ?? null;
  }
}
