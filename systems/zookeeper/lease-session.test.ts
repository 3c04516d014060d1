import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { leaseSession } from './lease-session.ts';

const getData = 4;

function packet(body: Buffer): Buffer {
  const length = Buffer.alloc(4);
  length.writeInt32BE(body.length);
  return Buffer.concat([length, body]);
}

test('the connections of one session never use the same number for a request', async () => {
  const numbers: number[] = [];
  const server = createServer((socket) => {
    socket.on('error', () => undefined);
    socket.once('data', (greeting: Buffer) => {
      const granted = Buffer.alloc(36);
      granted.writeInt32BE(greeting.readInt32BE(16), 4);
      socket.write(packet(granted));
      socket.on('data', (request: Buffer) => {
        const answer = Buffer.alloc(16 + 100);
        answer.writeInt32BE(request.readInt32BE(4), 0);
        // The client looks up the password in another session.
        if (request.readInt32BE(8) !== getData) numbers.push(request.readInt32BE(4));
        socket.write(packet(answer));
      });
    });
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const session = await leaseSession({ name: 'n1', index: 0, all: ['n1'], address: '127.0.0.1', port });
  onTestFinished(() => {
    void session.close?.();
    server.close();
  });
  for (const id of [1, 2, 3]) await session.perform('renew', { lease: 1, ttl: 4 }, undefined, { id });
  expect(numbers.length).toBeGreaterThanOrEqual(3);
  expect(new Set(numbers).size).toBe(numbers.length);
});
