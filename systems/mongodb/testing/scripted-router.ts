import { once } from 'node:events';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import type { Document } from 'mongodb';
import type { ClusterNode } from '#interfaces';
import { driver } from '../connect.ts';

/** The answer to one command; `hang up` closes the connection instead. */
export type Answer = Document | 'hang up';

/** `commands` are those that arrived, without the driver's handshakes and farewells. */
export type ScriptedRouter = Disposable & Readonly<{ at: ClusterNode; commands: readonly Document[] }>;

const opReply = 1;
const opQuery = 2004;
const opMessage = 2013;
const hello = {
  ok: 1,
  ismaster: true,
  msg: 'isdbgrid',
  minWireVersion: 0,
  maxWireVersion: 8,
  logicalSessionTimeoutMinutes: 30,
};

/** A server that poses as a router of MongoDB 4.2, and gives `answers` in their order. */
export async function scriptedRouter(answers: readonly Answer[]): Promise<ScriptedRouter> {
  const commands: Document[] = [];
  const sockets: Socket[] = [];
  const answerTo = (command: Document): Answer => {
    if (/^(ismaster|hello|endSessions)$/i.test(Object.keys(command)[0] ?? '')) return hello;
    return answers[commands.push(command) - 1] ?? 'hang up';
  };
  const server = createServer((socket) => {
    sockets.push(socket);
    let received = Buffer.alloc(0);
    socket.on('error', () => undefined);
    socket.on('data', (chunk: Buffer) => {
      received = Buffer.concat([received, chunk]);
      while (received.length >= 4 && received.length >= received.readInt32LE(0)) {
        const request = received.subarray(0, received.readInt32LE(0));
        received = received.subarray(request.length);
        const answer = answerTo(commandIn(request));
        if (answer === 'hang up') socket.destroy();
        else socket.write(replyTo(request, answer));
      }
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  return {
    at: { name: 'n1', index: 0, address: '127.0.0.1', port, all: ['n1'] },
    commands,
    [Symbol.dispose]: () => {
      server.close();
      for (const socket of sockets) socket.destroy();
    },
  };
}

function commandIn(request: Buffer): Document {
  const start = request.readInt32LE(12) === opQuery ? request.indexOf(0, 20) + 9 : 21;
  return driver.BSON.deserialize(request.subarray(start));
}

function replyTo(request: Buffer, answer: Document): Buffer {
  const isQuery = request.readInt32LE(12) === opQuery;
  const reply = Buffer.concat([Buffer.alloc(isQuery ? 36 : 21), driver.BSON.serialize(answer)]);
  reply.writeInt32LE(reply.length, 0);
  reply.writeInt32LE(request.readInt32LE(4), 8);
  reply.writeInt32LE(isQuery ? opReply : opMessage, 12);
  if (isQuery) reply.writeInt32LE(1, 32); // the number of documents
  return reply;
}
