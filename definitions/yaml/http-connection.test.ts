import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import type { DialInside, LineListener } from '#interfaces';
import { NotConnected } from '../definition.ts';
import { HttpConnection, type IdleSockets } from './http-connection.ts';
import type { HttpRequest } from './http-request.ts';
import type { Delivery } from './http-socket.ts';

const five = 'HTTP/1.1 200 OK\r\nContent-Length: 1\r\n\r\n5';

/** `answer` gets the socket of each request. */
async function server(answer: (socket: Socket) => unknown) {
  const [sockets, requests]: [Socket[], string[]] = [[], []];
  const listener = createServer((socket) => {
    sockets.push(socket);
    socket.on('error', () => undefined);
    socket.on('data', (bytes) => requests.push(bytes.toString()) > 0 && answer(socket));
  });
  await once(listener.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => {
    for (const socket of sockets) socket.destroy();
    listener.close();
  });
  const { port } = listener.address() as AddressInfo;
  const send = async (connection: HttpConnection, given: Partial<HttpRequest> = {}) => {
    const delivery: Delivery = { isSent: false, from: null, status: null };
    const request = { host: '127.0.0.1', port, method: 'GET', target: '/', headers: {}, body: null, ...given };
    const outcome: unknown = await connection.send(request, delivery).catch((error: unknown) => error);
    return { outcome, ...delivery };
  };
  return { sockets, requests, port, send };
}

test('requests share a connection, and the headers of the user replace the usual ones', async () => {
  const { send, sockets, requests, port } = await server((socket) => socket.write(five));
  const connection = new HttpConnection(null);
  const from = { host: '127.0.0.1', port };
  expect(await send(connection, { method: 'PUT', body: 'ä' })).toMatchObject({ outcome: { body: '5' }, from });
  await send(connection, { method: 'POST', headers: { host: 'kv' } });
  expect(requests).toEqual([
    `PUT / HTTP/1.1\r\nHost: 127.0.0.1:${port}\r\nConnection: keep-alive\r\nContent-Length: 2\r\n\r\nä`,
    'POST / HTTP/1.1\r\nhost: kv\r\nConnection: keep-alive\r\nContent-Length: 0\r\n\r\n',
  ]);
  expect(sockets).toHaveLength(1);
});

test.each([
  ['closed', (socket: Socket) => socket.end()],
  ['written to', (socket: Socket) => socket.write('HTTP/1.1 408 Timeout\r\n\r\n')],
])('an idle connection that the server has %s is replaced', async (_, spoil) => {
  const { send, sockets } = await server((socket) => socket.write(five));
  const connection = new HttpConnection(null);
  await send(connection);
  sockets.forEach(spoil);
  await Promise.all(sockets.map((socket) => once(socket, 'close')));
  expect([await send(connection), sockets.length]).toMatchObject([{ outcome: { body: '5' } }, 2]);
});

test.each([
  ['closes', (socket: Socket) => socket.end(), null],
  ['resets', (socket: Socket) => socket.resetAndDestroy(), null],
  ['cuts its answer', (socket: Socket) => socket.end(five.slice(0, -1)), 200],
])('if the server %s, the request counts as sent, and is not repeated', async (_, answer, status) => {
  const { send, requests } = await server(answer);
  const { outcome, ...delivery } = await send(new HttpConnection(null));
  expect(outcome).toBeInstanceOf(Error);
  expect(outcome).not.toBeInstanceOf(NotConnected);
  expect([delivery, requests.length]).toMatchObject([{ isSent: true, status }, 1]);
});

test('a client that is closed before it has connected sends nothing', async () => {
  const { send } = await server((socket) => socket.write(five));
  const connection = new HttpConnection(null);
  const early = send(connection);
  connection.close();
  const unsent = { outcome: expect.any(NotConnected), isSent: false };
  expect([await early, await send(connection)]).toMatchObject([unsent, unsent]);
});

test('a shared socket outlives its client, unless it owes an answer', async () => {
  const { send, sockets } = await server((socket) => socket.write(five));
  const shared: IdleSockets = new Map();
  for (const isAwaited of [true, true, false, true]) {
    const connection = new HttpConnection(null, { shared });
    const sent = send(connection);
    if (isAwaited) expect(await sent).toMatchObject({ outcome: { body: '5' } });
    connection.close();
  }
  expect(sockets).toHaveLength(2);
});

test.each([
  [1, 5],
  [3, 3],
])('with %i idle sockets, two rounds of three requests make %i connections', async (idleMax, connections) => {
  const { send, sockets } = await server((socket) => socket.write(five));
  const connection = new HttpConnection(null, { idleMax });
  for (const _round of [1, 2]) await Promise.all([1, 2, 3].map(() => send(connection)));
  expect(sockets).toHaveLength(connections);
});

test.each([{ target: '/a b' }, { headers: { A: '1\r\nB: 2' } }, { headers: { 'A B': '1' } }])(
  'refuses %j',
  async (given) => {
    const { send } = await server((socket) => socket.write(five));
    const refusal = { outcome: { message: expect.stringContaining('character') }, isSent: false };
    expect(await send(new HttpConnection(null), given)).toMatchObject(refusal);
  },
);

test('a line inside the process needs no socket, and tells whether a request was sent', async () => {
  const { send, sockets, port } = await server((socket) => socket.write(five));
  const sendThrough = (answer: ((listener: LineListener) => void) | 'refused' | null) => {
    const dialInside: DialInside = (_to, listener) =>
      typeof answer === 'function'
        ? { write: () => void setImmediate(answer, listener), unreadBytes: () => 0, close: () => undefined }
        : answer;
    return send(new HttpConnection(null, { dialInside }));
  };
  const answered = { outcome: { body: '5' }, isSent: true, from: { host: '127.0.0.1', port } };
  expect(await sendThrough(({ onBytes }) => onBytes(Buffer.from(five)))).toMatchObject(answered);
  expect(await sendThrough('refused')).toMatchObject({ outcome: expect.any(NotConnected), isSent: false });
  expect(await sendThrough(({ onError }) => onError(new Error('read ECONNRESET')))).toMatchObject({
    outcome: { name: 'Error', errorKind: 'closed' },
    isSent: true,
  });
  expect(sockets).toHaveLength(0);
  expect(await sendThrough(null)).toMatchObject(answered);
  expect(sockets).toHaveLength(1);
});
