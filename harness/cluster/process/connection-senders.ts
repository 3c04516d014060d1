import { readdirSync } from 'node:fs';
import type { Socket } from 'node:net';
import { readProcessStat } from '#foundation';
import { clientsSender } from '#nemesis';
import { establishedConnections, socketsOf } from './direct-connections.ts';

export type NodeProcesses = Readonly<{ node: string; pids(): readonly number[] }>;

/**
 * Finds the node that opened a connection to this process. Listing connections and processes is slow, so the last lists are tried
 * first: one reading then serves every connection that waits, and a busy machine catches up. An old list cannot name a wrong node,
 * because the node must still have the socket.
 */
export class ConnectionSenders {
  readonly #nodes: () => readonly NodeProcesses[];
  #connections: ReturnType<typeof establishedConnections> = [];
  #processes: readonly Readonly<{ node: string; pid: number }>[] = [];

  constructor(nodes: () => readonly NodeProcesses[]) {
    this.#nodes = nodes;
  }

  /** The node that has the other end of `socket`, or `clientsSender` for a client program; null: neither has it. */
  senderOf(socket: Socket): string | null {
    const known = this.#ownerOf(this.#otherEnd(socket));
    if (known !== null) return known;
    this.#connections = establishedConnections();
    const inode = this.#otherEnd(socket);
    const owner = this.#ownerOf(inode);
    if (owner !== null || inode === undefined) return owner;
    const ofNodes = this.#nodes().flatMap((each) => each.pids().map((pid) => ({ node: each.node, pid })));
    this.#processes = ofNodes;
    if (this.#ownerOf(inode) === null)
      this.#processes = [
        ...ofNodes,
        ...clientPids(ofNodes.map(({ pid }) => pid)).map((pid) => ({ node: clientsSender, pid })),
      ];
    return this.#ownerOf(inode);
  }

  #otherEnd({ remotePort, localPort }: Socket): string | undefined {
    const isPort = (address: string, port?: number): boolean => Number.parseInt(address.slice(-4), 16) === port;
    return this.#connections.find(({ local, remote }) => isPort(local, remotePort) && isPort(remote, localPort))?.inode;
  }

  #ownerOf(inode: string | undefined): string | null {
    return inode === undefined
      ? null
      : (this.#processes.find(({ pid }) => socketsOf(pid).includes(inode))?.node ?? null);
  }
}

/** The processes that this one has started, with their children, but without those of the nodes. */
function clientPids(ofNodes: readonly number[]): readonly number[] {
  const pids = readdirSync('/proc')
    .map(Number)
    .filter((pid) => Number.isInteger(pid) && !ofNodes.includes(pid));
  const children = Map.groupBy(pids, (pid) => readProcessStat(pid)?.parentPid);
  const below = (parent: number): readonly number[] =>
    (children.get(parent) ?? []).flatMap((pid) => [pid, ...below(pid)]);
  return below(process.pid);
}
