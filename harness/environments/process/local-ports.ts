import { once } from 'node:events';
import { connect, createServer } from 'node:net';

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

/** A port on which nothing listens now. */
export async function freePort(): Promise<number> {
  const server = createServer().listen(0, localHost);
  await once(server, 'listening');
  const address = server.address();
  await once(server.close(), 'close');
  return typeof address === 'object' ? (address?.port ?? 0) : 0;
}
