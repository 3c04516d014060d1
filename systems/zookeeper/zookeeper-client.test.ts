import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { ZooKeeperClient } from './zookeeper-client.ts';

const ok = 0;
const noNode = -101;
const badVersion = -103;
const connectionLoss = -4;

/** A client of a server that answers each request with the next of these errors and an empty body. */
async function clientOf(
  errors: readonly number[],
): Promise<Readonly<{ client: ZooKeeperClient; operations: number[] }>> {
  const operations: number[] = [];
  const server = createServer((socket) => {
    socket.on('error', () => undefined);
    socket.once('data', () => {
      socket.write(packet(Buffer.alloc(36)));
      socket.on('data', (request) => {
        const header = Buffer.alloc(16 + 100);
        header.writeInt32BE(request.readInt32BE(4), 0);
        header.writeInt32BE(errors[operations.push(request.readInt32BE(8)) - 1] ?? ok, 12);
        socket.write(packet(header));
      });
    });
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const client = await ZooKeeperClient.connect('127.0.0.1', (server.address() as AddressInfo).port);
  onTestFinished(() => {
    client.close();
    server.close();
  });
  return { client, operations };
}

function packet(body: Buffer): Buffer {
  const length = Buffer.alloc(4);
  length.writeInt32BE(body.length);
  return Buffer.concat([length, body]);
}

test('each call sends one request of the matching kind', async () => {
  const { client, operations } = await clientOf([]);
  await client.sync('/a');
  expect(await client.get('/a')).toEqual({ data: Buffer.alloc(0), version: 0 });
  expect(await client.set('/a', '1')).toBe(true);
  expect(await client.create('/b', '1')).toBe(true);
  expect(operations).toEqual([9, 4, 5, 1]);
});

test('refusals are definite responses, and other errors leave the outcome unknown', async () => {
  const { client } = await clientOf([noNode, badVersion, connectionLoss]);
  expect(await client.get('/a')).toBeNull();
  expect(await client.set('/a', '1', 7)).toBe(false);
  await expect(client.set('/a', '1')).rejects.toHaveProperty('name', 'Error');
});
