import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { RedisClient } from './redis-client.ts';

/** A client of a server that gives these answers, one for each command. */
async function clientOf(answers: readonly string[]): Promise<Readonly<{ client: RedisClient; commands: string[] }>> {
  const commands: string[] = [];
  const server = createServer((socket) => {
    socket.on('error', () => undefined);
    socket.on('data', (command) => socket.write(answers[commands.push(command.toString()) - 1] ?? ''));
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const client = await RedisClient.connect('127.0.0.1', (server.address() as AddressInfo).port);
  onTestFinished(() => {
    client.close();
    server.close();
  });
  return { client, commands };
}

test('a command is sent with the byte lengths of its arguments', async () => {
  const { client, commands } = await clientOf(['+OK\r\n']);
  expect(await client.ask('SET', 'key', 'ä')).toBe('OK');
  expect(commands).toEqual(['*3\r\n$3\r\nSET\r\n$3\r\nkey\r\n$2\r\nä\r\n']);
});

test('only errors raised before the command runs are definite', async () => {
  const { client } = await clientOf(['-READONLY a replica\r\n', '-ERR in a script\r\n']);
  await expect(client.ask('SET', 'key', 1)).rejects.toHaveProperty('name', 'DefiniteFailure');
  await expect(client.ask('SET', 'key', 1)).rejects.toHaveProperty('name', 'Error');
});
