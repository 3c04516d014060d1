import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { clientsSender } from '#nemesis';
import { missingForTracer } from '#simulator/tracer/availability';
import { ConnectionSenders } from './connection-senders.ts';
import { type SocketLookup, socketLookup } from './socket-lookup.ts';

/** For each line `HOST PORT`, it closes its connection and makes a new one, which gets the same descriptor. */
const dialer = `let socket;
require('node:readline').createInterface({ input: process.stdin }).on('line', (line) => {
  const [host, port] = line.split(' ');
  socket?.destroy();
  socket = require('node:net').connect(Number(port), host).on('error', () => {});
});`;

type Listener = Readonly<{ port: number; next(): Promise<Socket> }>;

async function listener(): Promise<Listener> {
  const server = createServer({ pauseOnConnect: true }, (socket) => onTestFinished(() => void socket.destroy()));
  onTestFinished(() => void server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return { port: (server.address() as AddressInfo).port, next: async () => (await once(server, 'connection'))[0] };
}

function startDialer({ port, next }: Listener): Readonly<{ pid: number; dial(host?: string): Promise<Socket> }> {
  const child = spawn(process.execPath, ['-e', dialer], { stdio: ['pipe', 'ignore', 'inherit'] });
  onTestFinished(() => void child.kill('SIGKILL'));
  const dial = (host = '127.0.0.1'): Promise<Socket> => {
    child.stdin.write(`${host} ${port}\n`);
    return next();
  };
  return { pid: Number(child.pid), dial };
}

test.for(['kernel', 'table'])('each connection has its own sender, by the %s', async (source) => {
  const server = await listener();
  const dialers = { n1: startDialer(server), n2: startDialer(server), [clientsSender]: startDialer(server) };
  const ask = await socketLookup();
  const counts = { unanswered: 0, listings: 0 };
  const lookUp: SocketLookup = (ends) => {
    const inode = source === 'kernel' ? ask(ends) : null;
    if (inode === null) counts.unanswered += 1;
    return inode;
  };
  const nodes = (['n1', 'n2'] as const).map((node) => ({ node, pids: () => [dialers[node].pid] }));
  const senders = new ConnectionSenders(() => {
    counts.listings += 1;
    return nodes;
  }, lookUp);

  const first = await dialers.n1.dial();
  expect(senders.senderOf(first)).toBe('n1');
  for (const node of ['n2', 'n1', 'n1', 'n2'] as const) expect(senders.senderOf(await dialers[node].dial())).toBe(node);
  expect(senders.senderOf(await dialers.n2.dial('::ffff:127.0.0.1'))).toBe('n2');
  expect(counts).toEqual({ unanswered: source === 'kernel' && missingForTracer() === null ? 0 : 6, listings: 1 });

  expect(senders.senderOf(first)).toBeNull();
  expect(senders.senderOf(await dialers[clientsSender].dial())).toBe(clientsSender);
  const own = connect(server.port, '127.0.0.1').on('error', () => undefined);
  onTestFinished(() => void own.destroy());
  expect(senders.senderOf(await server.next())).toBe(clientsSender);
});

test('a server on the port of a connection that is gone is not its sender', async () => {
  const { port } = await listener();
  const ends = { remoteAddress: '127.0.0.1', remotePort: port, localAddress: '127.0.0.1', localPort: 1 };
  expect((await socketLookup())(ends)).toBeNull();
});
