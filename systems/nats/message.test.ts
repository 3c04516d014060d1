import { expect, test } from 'vitest';
import { messageIn } from './message.ts';

test.each([
  ['MSG inbox.7 1 5\r\na\r\nbc\r\n', 'inbox.7', 'a\r\nbc'],
  ['MSG inbox.7 1 reply 2\r\nok\r\n', 'inbox.7', 'ok'],
  ['HMSG inbox.8 1 16 16\r\nNATS/1.0 503\r\n\r\n\r\n', 'inbox.8', 'NATS/1.0 503\r\n\r\n'],
  ['PING\r\n', 'PING', 'PING'],
])('%j is parsed only once it is complete', (text, id, answer) => {
  const received = Buffer.from(text);
  expect(messageIn(received)).toEqual({ id, answer, bytes: received.length });
  for (let length = 0; length < received.length; length++) expect(messageIn(received.subarray(0, length))).toBeNull();
});

test('a server error closes the connection', () => {
  expect(() => messageIn(Buffer.from("-ERR 'Stale Connection'\r\n"))).toThrow('Stale Connection');
});
