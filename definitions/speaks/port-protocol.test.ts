import { once } from 'node:events';
import { createServer as createHttpServer } from 'node:http';
import { type AddressInfo, createServer, type Server } from 'node:net';
import { createServer as createTlsServer } from 'node:tls';
import { expect, test } from 'vitest';
import { portProtocol } from './port-protocol.ts';

async function protocolOf(server: Server, answerMs = 10_000): Promise<string> {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return portProtocol('127.0.0.1', (server.address() as AddressInfo).port, answerMs).finally(() => server.close());
}

/** A server that gives the answer for the first text that the request contains, and then closes the connection. */
function answering(answers: Readonly<Record<string, string>>): Server {
  return createServer((socket) =>
    socket
      .on('error', () => undefined)
      .once('data', (request) =>
        socket.end(Object.entries(answers).find(([part]) => request.includes(part))?.[1] ?? '', 'latin1'),
      ),
  );
}

const ok = (body: string): string => `HTTP/1.0 200 OK\r\n\r\n${body}`;
const version = ok('{"etcdserver":"3.5.0"}');

test.each<readonly [string, string, Readonly<Record<string, string>>]>([
  ['the client port of etcd', 'etcd', { GET: version, POST: ok('{"header":{"cluster_id":"1"}}') }],
  ['the peer port of etcd', 'http', { GET: version, POST: 'HTTP/1.0 404 Not Found\r\n\r\nnot found' }],
  ['JetStream', 'nats', { '': 'INFO {"client_id":4,"jetstream":true} \r\n' }],
  ['plain NATS', 'nats-core', { '': 'INFO {"client_id":4} \r\n' }],
  ['a route of NATS', 'unknown', { '': 'INFO {"jetstream":true} \r\n' }],
  ['Redis with a password', 'redis', { GET: '-ERR no\r\n', PING: '-NOAUTH no\r\n-NOAUTH no\r\n' }],
  ['a sentinel with a password', 'redis-sentinel', { GET: '-ERR no\r\n', PING: '-NOAUTH no\r\n-ERR no\r\n' }],
  ['PostgreSQL', 'postgres', { '\x16/': 'N' }],
  ['MySQL', 'mysql', { '': 'J\0\0\0\n8.4.0\0' }],
  ['ZooKeeper without a quorum', 'zookeeper', { srvr: 'This ZooKeeper instance is not currently serving requests' }],
  ['MongoDB', 'mongodb', { GET: ok('MongoDB'), isMaster: '12345678ping maxWireVersion' }],
  ['a page about MongoDB', 'http', { '': ok('MongoDB') }],
  ['RabbitMQ', 'rabbitmq', { '': 'AMQP\0\0\t\x01' }],
  ['another broker', 'unknown', { '': 'AMQP\0\x01\0\0' }],
])('%s speaks %s', async (_name, protocol, answers) => {
  expect(await protocolOf(answering(answers))).toBe(protocol);
});

test('tells HTTP from TLS', async () => {
  expect(await protocolOf(createHttpServer((_request, answer) => answer.end()))).toBe('http');
  expect(await protocolOf(createTlsServer())).toBe('tls');
});

test('gives up on a silent port, and does not take an echo for an answer', async () => {
  expect(
    await protocolOf(
      createServer((socket) => socket.on('error', () => undefined).resume()),
      1_000,
    ),
  ).toBe('unknown');
  expect(await protocolOf(createServer((socket) => socket.once('data', (data) => socket.end(data))))).toBe('unknown');
});
