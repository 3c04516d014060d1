import { expect, test } from 'vitest';
import { Refusal, replyIn } from './reply.ts';

test.each([
  ['+PONG\r\n', 'PONG'],
  [':42\r\n', 42],
  ['$5\r\na\r\nbc\r\n', 'a\r\nbc'],
  ['$0\r\n\r\n', ''],
  ['$-1\r\n', null],
  ['*3\r\n$1\r\na\r\n*1\r\n:1\r\n*0\r\n', ['a', [1], []]],
])('%j is parsed only once it is complete', (text, reply) => {
  const received = Buffer.from(text);
  expect(replyIn(received, 0)).toEqual({ reply, end: received.length });
  for (let length = 0; length < received.length; length++) expect(replyIn(received.subarray(0, length), 0)).toBeNull();
});

test('an error reply is a refusal that carries its message', () => {
  const found = replyIn(Buffer.from('-READONLY no\r\n'), 0);
  expect(found?.reply).toBeInstanceOf(Refusal);
  expect(found?.reply).toHaveProperty('message', 'READONLY no');
});

test('the next reply stays buffered for the next call', () => {
  const received = Buffer.from(':1\r\n:2\r\n');
  expect(replyIn(received, 0)).toEqual({ reply: 1, end: 4 });
  expect(replyIn(received, 4)).toEqual({ reply: 2, end: 8 });
});

test('another protocol is rejected', () => {
  expect(() => replyIn(Buffer.from('HTTP/1.1 200 OK\r\n'), 0)).toThrow('not a Redis reply');
});
