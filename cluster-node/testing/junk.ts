import { randomBytes } from 'node:crypto';
import { connect, type Socket } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';
import { peerProtocolVersion } from '../adapters/peer-protocol.ts';
import { clientProtocolVersion } from '../client-protocol.ts';
import { encodeFrame } from '../framing.ts';
import type { Ports } from './spawned-node.ts';

/** The node under test, on loopback. `peer`: the name of another node of its cluster. */
export type JunkTarget = Readonly<{ ports: Ports; node: string; peer: string }>;

/** The number of connections for each kind of junk. */
export type JunkReport = Readonly<Record<string, number>>;

const senders = 12;
const heldMax = 300;
const writeMaxMs = 150;
const mebibyte = 1024 * 1024;
/** Some of these cannot be converted to text. */
const wrongVersions = [99, null, 'x'.repeat(10_000), { toString: 1 }, [[[]]]];

/**
 * Sends invalid data to all three ports of a node for `durationMs`: random bytes, frames that are too long or never
 * end, wrong versions, garbage after a valid hello, invalid HTTP, clients that do not read, and connections that stay
 * silent. Each kind is sent at least once, even in a short time.
 */
export async function feedJunk(target: JunkTarget, durationMs: number): Promise<JunkReport> {
  const junk = Object.entries(junkFor(target));
  const report: Record<string, number> = {};
  const held: Socket[] = [];
  const endMs = performance.now() + durationMs;
  let sent = 0;
  const sendNext = async (): Promise<void> => {
    while (performance.now() < endMs || sent < junk.length) {
      const [kind, one] = junk[sent % junk.length] ?? [];
      sent += 1;
      if (kind === undefined || one === undefined) return;
      report[kind] = (report[kind] ?? 0) + 1;
      const socket = opened(one.port);
      for (const chunk of one.chunks()) await written(socket, chunk);
      if (one.stays) held.push(socket);
      else socket.destroy();
      if (held.length > heldMax) held.shift()?.destroy();
      await delay(20);
    }
  };
  try {
    await Promise.all(Array.from({ length: senders }, sendNext));
  } finally {
    for (const socket of held) socket.destroy();
  }
  return report;
}

/** The data for one connection. `stays`: the connection stays open and unread until there are too many. */
type Junk = Readonly<{ port: number; chunks: () => Iterable<Buffer | string>; stays?: boolean }>;

function junkFor({ ports, node, peer }: JunkTarget): Readonly<Record<string, Junk>> {
  const framed = [
    ['peer', ports.peer, { kind: 'hello', role: 'peer', version: peerProtocolVersion, from: peer, to: node }],
    ['client', ports.client, { kind: 'hello', version: clientProtocolVersion }],
  ] as const;
  const junk: Record<string, Junk> = {};
  for (const [name, port, hello] of framed) {
    junk[`${name}: random bytes`] = { port, chunks: () => [randomBytes(256 * 1024)] };
    junk[`${name}: a frame over every limit`] = { port, chunks: () => [length(0xffff_ffff), randomBytes(mebibyte)] };
    junk[`${name}: a first frame that never ends`] = { port, chunks: () => endless(15 * mebibyte), stays: true };
    junk[`${name}: a length and nothing more`] = { port, chunks: () => [length(1_000)], stays: true };
    junk[`${name}: silence`] = { port, chunks: () => [], stays: true };
    junk[`${name}: a frame that is not JSON`] = { port, chunks: () => [length(4), 'junk'] };
    junk[`${name}: JSON without end`] = { port, chunks: () => [withLength(Buffer.from('['.repeat(60_000)))] };
    for (const version of wrongVersions) {
      const chunk = encodeFrame({ ...hello, version });
      junk[`${name}: version ${JSON.stringify(version).slice(0, 20)}`] = { port, chunks: () => [chunk] };
    }
    junk[`${name}: garbage after the greeting`] = {
      port,
      chunks: () => [encodeFrame(hello), randomBytes(mebibyte)],
    };
    junk[`${name}: wrong messages after the greeting`] = { port, chunks: () => wrongMessages(hello) };
  }
  junk['client: requests whose responses nobody reads'] = { port: ports.client, chunks: unreadRequests, stays: true };
  junk['admin: random bytes'] = { port: ports.admin, chunks: () => [randomBytes(256 * 1024)] };
  junk['admin: silence'] = { port: ports.admin, chunks: () => [], stays: true };
  junk['admin: no path'] = {
    port: ports.admin,
    chunks: () => ['GET /../../etc/passwd HTTP/1.1\r\nhost: x\r\n\r\n'],
  };
  junk['admin: a header without end'] = {
    port: ports.admin,
    chunks: () => ['GET / HTTP/1.1\r\nx: ', randomBytes(mebibyte)],
  };
  junk['admin: half a header'] = { port: ports.admin, chunks: () => ['GET /health HTTP/1.1\r\nho'], stays: true };
  junk['admin: a large body'] = {
    port: ports.admin,
    chunks: () => [
      `POST /health HTTP/1.1\r\nhost: x\r\ncontent-length: ${64 * mebibyte}\r\n\r\n`,
      ...endless(4 * mebibyte),
    ],
  };
  return junk;
}

function* endless(sizeBytes: number): Iterable<Buffer> {
  yield length(sizeBytes + 1);
  for (let sent = 0; sent < sizeBytes; sent += mebibyte) yield randomBytes(mebibyte);
}

function wrongMessages(hello: object): Buffer[] {
  const wrong = [
    null,
    7,
    'text',
    [null],
    [{ kind: 'phase2a', round: 0 }],
    { kind: 'request', id: 1 },
    { kind: 'hello' },
  ];
  return [hello, ...wrong].map(encodeFrame);
}

function* unreadRequests(): Iterable<Buffer> {
  yield encodeFrame({ kind: 'hello', version: clientProtocolVersion });
  const client = randomBytes(8).toString('hex');
  for (let sequence = 1; sequence <= 50; sequence += 1) {
    const operation = { f: 'read', key: 'junk' };
    yield encodeFrame({ kind: 'request', id: sequence, client, sequence, acknowledged: 0, operation });
  }
}

function withLength(payload: Buffer): Buffer {
  return Buffer.concat([length(payload.length), payload]);
}

function length(sizeBytes: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32BE(sizeBytes);
  return bytes;
}

function opened(port: number): Socket {
  const socket = connect({ host: '127.0.0.1', port });
  // the node may close the connection at any time
  socket.on('error', () => socket.destroy());
  socket.pause();
  return socket;
}

/** Waits until `chunk` is sent, for a short time only, because the node may not read it. */
async function written(socket: Socket, chunk: Buffer | string): Promise<void> {
  if (socket.destroyed) return;
  const { promise, resolve } = Promise.withResolvers<void>();
  socket.write(chunk, () => resolve());
  await Promise.race([promise, delay(writeMaxMs)]);
}
