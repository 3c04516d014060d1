import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { onTestFinished } from 'vitest';
import { encodedMessage, Fields, readMessage, text, word } from '../message.ts';

/** `statements`: the first word of each statement that the node has received. */
export type ScriptedNode = Readonly<{ address: string; statements: readonly string[] }>;

type Responses = Readonly<{
  failure: (code: number) => Buffer;
  changed: (rows: number) => Buffer;
  row: (value: string) => Buffer;
  noRow: () => Buffer;
}>;

const versionBytes = 8;
const endOfRows = word(2n ** 64n - 1n);

/** The responses to statements. */
export const responses: Responses = {
  failure: (code) => encodedMessage(0, [word(code), text('refused')]),
  changed: (rows) => encodedMessage(6, [word(0), word(rows)]),
  row: (value) => encodedMessage(7, [word(1), text('value'), word(3), text(value), endOfRows]),
  noRow: () => encodedMessage(7, [word(1), text('value'), endOfRows]),
};

/** A node that answers each statement with the next response of `script`. `leader`: the address that it names (default: its own). */
export async function scriptedNode(script: readonly Buffer[], leader?: string): Promise<ScriptedNode> {
  const statements: string[] = [];
  const address = (): string => `127.0.0.1:${(server.address() as AddressInfo).port}`;
  const respond = (type: number, fields: Fields): Buffer => {
    if (type === 0) return encodedMessage(1, [word(1), text(leader ?? address())]);
    if (type === 3) return encodedMessage(4, [word(0)]);
    fields.word();
    return script[statements.push(fields.text().split(' ')[0] ?? '') - 1] ?? responses.failure(1);
  };
  const server = createServer((socket) => {
    let received = Buffer.alloc(0);
    let readBytes = versionBytes;
    socket.on('error', () => undefined);
    socket.on('data', (chunk) => {
      received = Buffer.concat([received, chunk]);
      const request = readMessage(received.subarray(readBytes));
      if (request === null) return;
      readBytes += request.bytes;
      socket.write(respond(request.answer.type, new Fields(request.answer.body)));
    });
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return { address: address(), statements };
}
