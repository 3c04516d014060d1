import { connect, createServer } from 'node:net';
import type { LocalNode, NodeStart, System } from '#ports';
import { installedHere } from '../installation.ts';

/** `adminPort`: null: the node has none. */
export type KnownPorts = Readonly<{ peerPort: number; clientPort: number; adminPort: number | null }>;

/**
 * A program for one start of a node. `ports`: its assigned ports; null: it chooses its ports and prints them. `data`: the data
 * directory that its command was given.
 */
export type Launch = Readonly<{
  file: string;
  args: readonly string[];
  env: Readonly<Record<string, string>>;
  ports: KnownPorts | null;
  data: string;
}>;

export type LaunchRequest = Pick<NodeStart, 'node' | 'dataDirectory' | 'traceFile' | 'peers'> &
  Readonly<{ isFirst: boolean }>;

const host = '127.0.0.1';
const connectTimeoutMs = 500;

/** The command that starts a node of `system` as a local process. */
export async function launchOf(system: System, { isFirst, ...start }: LaunchRequest): Promise<Launch> {
  if (system.process === undefined) {
    const listen = { host, peerPort: 0, clientPort: 0, adminPort: 0 };
    return {
      ...system.command({ ...start, installation: installedHere, listen }),
      ports: null,
      data: start.dataDirectory,
    };
  }
  const port = await freePort();
  const peers = Object.entries(start.peers).map(([name, peer]) => [name, `${peer.host}:${peer.port}`]);
  const node: LocalNode = {
    name: start.node,
    index: system.nodes.indexOf(start.node),
    address: host,
    port,
    all: system.nodes,
    peers: Object.fromEntries(peers),
    data: start.dataDirectory,
  };
  return {
    file: '/bin/sh',
    args: ['-c', system.process.script(node, isFirst ? 'first' : 'restart')],
    env: system.process.environment(node),
    ports: { peerPort: port, clientPort: port, adminPort: null },
    data: node.data,
  };
}

/** Whether something on this machine accepts connections on `port`. */
export async function isPortOpen(port: number): Promise<boolean> {
  const { promise, resolve } = Promise.withResolvers<boolean>();
  const socket = connect({ host, port, timeout: connectTimeoutMs });
  socket.on('connect', () => resolve(true));
  socket.on('timeout', () => resolve(true)); // only a listener with a full backlog is silent
  socket.on('error', () => resolve(false));
  return promise.finally(() => socket.destroy());
}

/** A port on which nothing listens now. */
async function freePort(): Promise<number> {
  const { promise, resolve, reject } = Promise.withResolvers<number>();
  const server = createServer();
  server.once('error', reject);
  server.listen(0, host, () => {
    const address = server.address();
    server.close(() => resolve(typeof address === 'object' ? (address?.port ?? 0) : 0));
  });
  return promise;
}
