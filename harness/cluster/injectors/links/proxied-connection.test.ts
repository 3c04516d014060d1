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

test('a connection still closes if it is reset while forwarding the end of its source stream', async () => {
  const proxy = await listening();
  const target = await listening();
  const accepted = new Promise<Socket>((resolve) => {
    target.server.once('connection', (socket) => resolve(socket.on('error', () => {})));
  });
  connect(proxy.address)
    .on('error', () => {})
    .end('last words');
  const [source] = (await once(proxy.server, 'connection')) as [Socket];
  const connection = new ProxiedConnection({
    source,
    to: target.address,
    delayMs: 0,
    reader: null,
    onPassed() {},
    onClosed() {},
  });
  await once(source, 'end');
  // The target socket starts to send its end in the next tick.
  await new Promise((resolve) => process.nextTick(resolve));
  connection.reset();
  const peer = await accepted;
  const isRefused = (): boolean => {
    peer.write('still there?');
    return peer.destroyed;
  };
  await expect.poll(isRefused).toBe(true);
});
