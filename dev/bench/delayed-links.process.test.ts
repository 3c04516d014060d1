import { once } from 'node:events';
import { type AddressInfo, createConnection, createServer } from 'node:net';
import { expect, test } from 'vitest';
import { freePorts } from './cluster.ts';
import { DelayedLinks } from './delayed-links.ts';

test('an echo takes two delays, and arrives in order', async () => {
  const server = createServer((socket) => socket.pipe(socket)).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const [port = 0] = await freePorts(1);
  const begunMs = performance.now();
  {
    await using _links = new DelayedLinks([port], [(server.address() as AddressInfo).port], 50);
    const socket = createConnection({ host: '127.0.0.1', port });
    const heard: Buffer[] = [];
    socket.on('data', (chunk: Buffer) => heard.push(chunk));
    for (const letter of 'abc') socket.write(letter);
    while (Buffer.concat(heard).length < 3) await once(socket, 'data');
    expect(Buffer.concat(heard).toString()).toBe('abc');
    expect(performance.now() - begunMs).toBeGreaterThanOrEqual(99);
    socket.destroy();
  }
  server.close();
});
