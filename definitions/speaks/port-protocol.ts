import { connect } from 'node:net';
import { isObject, jsonOrNull } from '#foundation';
import type { SpokenSystem } from './spoken-systems.ts';

/** A system is named only for its client port. `closed`: the port takes no connection. */
export type PortProtocol = SpokenSystem | 'redis-sentinel' | 'http' | 'smtp' | 'tls' | 'unknown' | 'closed';

/** A request that changes nothing, and the answer that proves a protocol. Each character is one byte. */
type Handshake = Readonly<{ protocol: PortProtocol; request: string; answer: RegExp }>;

/** Sends a request on a new connection, and returns what arrives until it matches `end`. Null: there was no connection. */
type Ask = (request: string, end: RegExp) => Promise<string | null>;

const answerBytesMax = 16_384;

/** Web servers understand it, and most other servers give themselves away. Redis would log a `Host` header as an attack. */
const firstRequest = 'GET /version HTTP/1.0\r\n\r\n';
/** The first packet has the protocol version 10, or an error for a client from this address. */
const mysqlGreeting = new RegExp(`^.${bytes('000000')}(?:\n\\d+\\.\\d|${bytes('ff')})`, 's');
const firstEnd = new RegExp(`^(?:INFO |-|220[ -]).*\r\n|^AMQP|^HTTP/.*\r\n\r\n.|${mysqlGreeting.source}`, 's');

/** The port for peers also tells the version, but has no such path. */
const etcd: Handshake = {
  protocol: 'etcd',
  request: 'POST /v3/maintenance/status HTTP/1.0\r\nContent-Length: 2\r\n\r\n{}',
  answer: /"cluster_id"|"code": ?\d/,
};
/** A sentinel has no database, and says so even before it asks for a password. */
const sentinel: Handshake = {
  protocol: 'redis-sentinel',
  request: 'PING\r\nDBSIZE\r\n',
  answer: /^(?:\+PONG|-NOAUTH).*\r\n-ERR/,
};
const redisAnswer = /^(?:\+PONG|-(?:NOAUTH|NOPERM|LOADING|MASTERDOWN|DENIED) )/;
/** The query `isMaster`, with the id "ping". */
const mongodb: Handshake = {
  protocol: 'mongodb',
  request: `${bytes('3a000000')}ping${bytes('00000000 d4070000 00000000')}admin.$cmd${bytes('00 00000000 01000000 13000000 10')}isMaster${bytes('00 01000000 00')}`,
  answer: /^.{8}ping.*maxWireVersion/s,
};
/** A hello with one cipher and no extensions. The server answers with its own hello, or with an alert. */
const tls: Handshake = {
  protocol: 'tls',
  request: bytes(`160301002d 01000029 0303 ${'00'.repeat(32)} 00 0002c02f 0100`),
  answer: new RegExp(`^(?:${bytes('1503')}|${bytes('1603')}...${bytes('02')})`, 's'),
};
/** It asks whether the server offers TLS. */
const postgres: Handshake = { protocol: 'postgres', request: bytes('00000008 04d2162f'), answer: /^[SN]$/ };
/** A server also answers if it has no quorum, or if this word is disabled. */
const zookeeper: Handshake = {
  protocol: 'zookeeper',
  request: 'srvr',
  answer: /^(?:Zookeeper version|This ZooKeeper instance|srvr is not executed)/,
};

/** Tells what a port speaks, by requests that change nothing. It waits for `answerMs` at most twice, and never rejects. */
export async function portProtocol(host: string, port: number, answerMs = 3_000): Promise<PortProtocol> {
  const ask: Ask = (request, end) => exchange({ host, port, answerMs }, request, end);
  const first = await ask(firstRequest, firstEnd);
  if (first === null) return 'closed';
  if (first.startsWith('INFO {')) return natsProtocol(first);
  if (first.startsWith('AMQP')) return first.startsWith(`AMQP${bytes('00000901')}`) ? 'rabbitmq' : amqpProtocol(ask);
  if (/^220[ -].*SMTP/i.test(first)) return 'smtp';
  if (mysqlGreeting.test(first)) return 'mysql';
  if (first.startsWith('-')) {
    const answer = (await ask(sentinel.request, /\r\n.*\r\n/)) ?? '';
    if (sentinel.answer.test(answer)) return sentinel.protocol;
    return redisAnswer.test(answer) ? 'redis' : 'unknown';
  }
  if (!first.startsWith('HTTP/')) return (await provedBy([postgres, zookeeper, mongodb, tls], ask)) ?? 'unknown';
  // These servers also answer plain HTTP. Other web servers get no second request.
  const suspected = [
    ...(first.includes('"etcdserver"') ? [etcd] : []),
    ...(first.includes('MongoDB') ? [mongodb] : []),
    ...(/^\S+ 400/.test(first) ? [tls] : []),
  ];
  return (await provedBy(suspected, ask)) ?? 'http';
}

async function provedBy(handshakes: readonly Handshake[], ask: Ask): Promise<PortProtocol | null> {
  const prove = async ({ protocol, request, answer }: Handshake): Promise<PortProtocol> => {
    if (answer.test((await ask(request, answer)) ?? '')) return protocol;
    throw new Error(`it does not speak ${protocol}`);
  };
  return Promise.any(handshakes.map(prove)).catch(() => null);
}

/** The ports for routes, gateways and leaf nodes greet in the same way, but with other fields. */
function natsProtocol(greeting: string): PortProtocol {
  const info = jsonOrNull(/\{.*\}/.exec(greeting)?.[0] ?? '');
  if (!isObject(info) || !('client_id' in info) || 'leafnode_urls' in info) return 'unknown';
  if (info['tls_required'] === true) return 'tls';
  return info['jetstream'] === true ? 'nats' : 'nats-core';
}

/** A broker that prefers AMQP 1.0 may also speak 0-9-1. */
async function amqpProtocol(ask: Ask): Promise<PortProtocol> {
  const start: Handshake = { protocol: 'rabbitmq', request: `AMQP${bytes('00000901')}`, answer: /RabbitMQ/ };
  return (await provedBy([start], ask)) ?? 'unknown';
}

function exchange(
  { host, port, answerMs }: Readonly<{ host: string; port: number; answerMs: number }>,
  request: string,
  end: RegExp,
): Promise<string | null> {
  if (host === '') return Promise.resolve(null); // Node would connect to localhost
  return new Promise((resolve) => {
    let received: string | null = null;
    const socket = connect({ host, port, noDelay: true }, () => {
      received = '';
      socket.write(request, 'latin1');
    });
    const deadline = setTimeout(() => socket.destroy(), answerMs);
    socket.on('data', (chunk: Buffer) => {
      received = `${received ?? ''}${chunk.toString('latin1')}`;
      if (end.test(received) || received.length > answerBytesMax) socket.destroy();
    });
    socket.on('error', () => undefined);
    socket.on('close', () => {
      clearTimeout(deadline);
      resolve(received);
    });
  });
}

function bytes(hex: string): string {
  return Buffer.from(hex.replaceAll(' ', ''), 'hex').toString('latin1');
}
