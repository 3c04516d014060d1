import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';

export const localHost = '127.0.0.1';
const connectTimeoutMs = 500;

/** Whether something on this machine accepts connections on `port`. */
export async function isPortOpen(port: number): Promise<boolean> {
  const { promise, resolve } = Promise.withResolvers<boolean>();
  const socket = connect({ host: localHost, port, timeout: connectTimeoutMs });
  socket.on('connect', () => resolve(true));
  socket.on('timeout', () => resolve(true)); // only a listener with a full backlog is silent
  socket.on('error', () => resolve(false));
  return promise.finally(() => socket.destroy());
}

/** The ports that were handed out last. Their nodes may not listen yet. */
const recentPorts: number[] = [];
const recentPortsMax = 256;

/** A port on which nothing listens now. */
export async function freePort(): Promise<number> {
  const server = createServer().listen(0, localHost);
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  try {
    if (recentPorts.includes(port)) return await freePort(); // while this one is taken
    if (recentPorts.push(port) > recentPortsMax) recentPorts.shift();
    return port;
  } finally {
    await once(server.close(), 'close');
  }
}
