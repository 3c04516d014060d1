import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { connect, createServer, type ListenOptions, type Server } from 'node:net';
import { OperatingError } from '#foundation';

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

/** Below those that the kernel hands out, so that no other connection gets the port of a node before the node does. */
const ports = { first: 20_000, end: 32_768 } as const;
/** They keep other commands from the ports that were handed out last, whose nodes may not listen yet. */
const claims: Server[] = [];
const claimsMax = 256;
const triesMax = 1000;

/** A port on which nothing listens now. @throws OperatingError */
export async function freePort(): Promise<number> {
  for (let tries = 0; tries < triesMax; tries += 1) {
    const port = randomInt(ports.first, ports.end);
    // The kernel removes an abstract socket with its process.
    const claim = await listening({ path: `\0ballotproof-port-${port}` });
    if (claim === null) continue;
    if (claims.push(claim.unref()) > claimsMax) claims.shift()?.close();
    const server = await listening({ port, host: localHost });
    if (server === null) continue;
    await once(server.close(), 'close');
    return port;
  }
  throw new OperatingError('NO_FREE_PORT', `no port from ${ports.first} to ${ports.end - 1} is free on ${localHost}.`);
}

/** Null: the address is taken. */
function listening(address: ListenOptions): Promise<Server | null> {
  const server = createServer((socket) => socket.destroy()).listen(address);
  return once(server, 'listening').then(
    () => server,
    () => null,
  );
}
