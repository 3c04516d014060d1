import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { TcpConnection } from './tcp-connection.ts';

/** A server that hands each connection to `serve`. Returns its port. */
async function listen(serve: (socket: Socket) => void): Promise<number> {
  const sockets = new Set<Socket>();
  const server = createServer((socket) => {
    sockets.add(socket.on('error', () => undefined));
    serve(socket);
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy();
    server.close();
  });
  return (server.address() as AddressInfo).port;
}

/** Answers are lines such as `7 text`, and belong to request 7. */
async function connectTo(port: number): Promise<TcpConnection<string>> {
  const connection = await TcpConnection.open('127.0.0.1', port, (received) => {
    const end = received.indexOf('\n');
    if (end < 0) return null;
    const [id = '', text = ''] = received.toString('utf8', 0, end).split(' ');
    if (text === 'garbage') throw new Error('this is no answer');
    return { id, answer: text, bytes: end + 1 };
  });
  onTestFinished(() => connection.close());
  return connection;
}

test('each request gets its own response, regardless of order and chunking', async () => {
  const port = await listen((socket) => {
    socket.once('data', () => {
      socket.write('2 two\n1 o');
      setTimeout(() => socket.write('ne\n'), 20);
    });
  });
  const connection = await connectTo(port);
  expect(await Promise.all([connection.ask('1', 'a'), connection.ask('2', 'b')])).toEqual(['one', 'two']);
});

test('a broken connection fails its requests and does not resend them', async () => {
  let connections = 0;
  const port = await listen((socket) => {
    connections += 1;
    socket.once('data', () => socket.destroy());
  });
  const connection = await connectTo(port);
  await expect(connection.ask('1', 'a')).rejects.toThrow('closed the connection');
  expect(connection.isOpen).toBe(false);
  await expect(connection.ask('2', 'b')).rejects.toThrow('closed the connection');
  expect(connections).toBe(1);
});

test('an unparsable response closes the connection', async () => {
  const port = await listen((socket) => socket.once('data', () => socket.write('1 garbage\n')));
  const connection = await connectTo(port);
  await expect(connection.ask('1', 'a')).rejects.toThrow('this is no answer');
});

test('without an address no connection is made, not even to a local server', async () => {
  let connections = 0;
  const port = await listen(() => {
    connections += 1;
  });
  const definite = expect.objectContaining({ name: 'DefiniteFailure', message: 'no address' });
  await expect(TcpConnection.open('', port, () => null)).rejects.toEqual(definite);
  expect(connections).toBe(0);
});
