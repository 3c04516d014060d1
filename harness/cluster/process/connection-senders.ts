import { readdirSync, readlinkSync } from 'node:fs';
import { orElse, readProcessStat } from '#foundation';
import { clientsSender } from '#nemesis';
import { openPaths } from '../node-processes.ts';
import { establishedConnections } from './direct-connections.ts';
import type { ConnectionEnds, SocketLookup } from './socket-lookup.ts';

export type NodeProcesses = Readonly<{ node: string; pids(): readonly number[] }>;

type Owner = Readonly<{ node: string; pid: number }>;

/** A process gives its lowest free descriptor to a new socket, so a few descriptors have most new connections. */
const descriptorsMax = 32;
const closed = '0';

/**
 * Finds the node that opened a connection to this process. Listing processes and their sockets is slow, so the places of earlier
 * connections are tried first. An old list cannot name a wrong node, because the node must still have the socket.
 */
export class ConnectionSenders {
  readonly #nodes: () => readonly NodeProcesses[];
  readonly #lookUp: SocketLookup;
  #connections: ReturnType<typeof establishedConnections> = [];
  #processes: readonly Owner[] = [];
  /** Those of the latest connections, the newest first. `path` is in /proc. */
  #descriptors: readonly Readonly<{ node: string; path: string }>[] = [];

  constructor(nodes: () => readonly NodeProcesses[], lookUp: SocketLookup) {
    this.#nodes = nodes;
    this.#lookUp = lookUp;
  }

  /** The node that has the other end of a connection, or `clientsSender` for a client; null: neither has it. */
  senderOf(ends: ConnectionEnds): string | null {
    const inode = this.#lookUp(ends);
    if (inode !== null) return inode === closed ? null : this.#ownerOf(inode);
    // One reading of the table serves every connection that waits, so that a busy machine catches up.
    const earlier = this.#inTable(ends);
    const known = earlier === undefined ? null : this.#knownOwnerOf(earlier);
    if (known !== null) return known;
    this.#connections = establishedConnections();
    const listed = this.#inTable(ends);
    return listed === undefined ? null : this.#ownerOf(listed);
  }

  #inTable({ remotePort, localPort }: ConnectionEnds): string | undefined {
    const isPort = (address: string, port?: number): boolean => Number.parseInt(address.slice(-4), 16) === port;
    return this.#connections.find(({ local, remote }) => isPort(local, remotePort) && isPort(remote, localPort))?.inode;
  }

  #ownerOf(inode: string): string | null {
    const known = this.#knownOwnerOf(inode);
    if (known !== null) return known;
    const ofNodes = this.#nodes().flatMap((each) => each.pids().map((pid) => ({ node: each.node, pid })));
    this.#processes = ofNodes;
    const node = this.#knownOwnerOf(inode);
    if (node !== null) return node;
    const clients = [process.pid, ...clientPids(ofNodes.map(({ pid }) => pid))];
    this.#processes = [...ofNodes, ...clients.map((pid) => ({ node: clientsSender, pid }))];
    return this.#knownOwnerOf(inode);
  }

  #knownOwnerOf(inode: string): string | null {
    const socket = `socket:[${inode}]`;
    const usual = this.#descriptors.find(({ path }) => orElse(() => readlinkSync(path), '') === socket);
    const found = usual ?? this.#descriptorOf(socket);
    if (found === null) return null;
    this.#descriptors = [found, ...this.#descriptors.filter((one) => one !== found)].slice(0, descriptorsMax);
    return found.node;
  }

  #descriptorOf(socket: string): Readonly<{ node: string; path: string }> | null {
    for (const { node, pid } of this.#processes)
      for (const [descriptor, target] of openPaths(pid))
        if (target === socket) return { node, path: `/proc/${pid}/fd/${descriptor}` };
    return null;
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
