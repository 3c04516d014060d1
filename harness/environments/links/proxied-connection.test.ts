import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { ProxiedConnection } from './proxied-connection.ts';

async function listening(): Promise<Readonly<{ server: Server; address: { host: string; port: number } }>> {
  const server = createServer({ allowHalfOpen: true, pauseOnConnect: true }).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  return { server, address: { host: '127.0.0.1', port: (server.address() as AddressInfo).port } };
}

test('a connection that is reset while it passes on the end of its source still closes', async () => {
  const [proxy, target] = [await listening(), await listening()];
  target.server.on('connection', (socket) => socket.on('error', () => {}).unref());
  connect(proxy.address)
    .on('error', () => {})
    .end('last words');
  const [source] = (await once(proxy.server, 'connection')) as [Socket];
  let isClosed = false;
  const onClosed = (): void => {
    isClosed = true;
  };
  const connection = new ProxiedConnection({
    source,
    to: target.address,
    delayMs: 0,
    reader: null,
    onPassed() {},
    onClosed,
  });
  await once(source, 'end');
  connection.reset();
  await expect.poll(() => isClosed, { timeout: 10_000 }).toBe(true);
});
