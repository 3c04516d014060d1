import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { pipeline } from 'node:stream';
import type { Address } from '#interfaces';

/**
 * Forwards a free port of 127.0.0.1 to `target` until `closed`, and returns that port. It replaces a published port for a controller
 * in a container, which has its own 127.0.0.1.
 */
export async function forwardPort(target: Address, closed: AbortSignal): Promise<number> {
  const server = createServer({ noDelay: true }, (client) => {
    pipeline(client, connect({ ...target, noDelay: true }), client, () => client.destroy());
  });
  await once(server.listen({ host: '127.0.0.1', port: 0, signal: closed }), 'listening');
  return (server.unref().address() as AddressInfo).port;
}
