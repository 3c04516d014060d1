import { once } from 'node:events';
import { createServer } from 'node:http';
import { type AddressInfo, connect } from 'node:net';
import { pipeline } from 'node:stream';
import { onTestFinished } from 'vitest';

export type CiProxy = Readonly<{
  /** Its host and port. */
  address: string;
  /** The user and the password of each tunnel so far. */
  tunnels: readonly string[];
}>;

/** A proxy on loopback, until the test ends. Each tunnel leads to `port` on loopback, whatever its client asks for. */
export async function ciProxy(port: number): Promise<CiProxy> {
  const tunnels: string[] = [];
  const server = createServer().on('connect', ({ headers }, client) => {
    tunnels.push(atob(headers['proxy-authorization']?.replace('Basic ', '') ?? ''));
    client.write('HTTP/1.1 200 OK\r\n\r\n');
    pipeline(client, connect(port, '127.0.0.1'), client, () => {});
  });
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return { address: `127.0.0.1:${(server.address() as AddressInfo).port}`, tunnels };
}
