import { expect, test } from 'vitest';
import { HttpAnswerReader } from './http-answer-reader.ts';

const ok = 'HTTP/1.1 200 OK\r\n';
const chunked = `${ok}Transfer-Encoding: chunked\r\n\r\n`;

/** Gives the text in parts of `step` bytes, through one buffer as a socket does. Without an answer, the connection then ends. */
function read(text: string, step: number, method = 'GET') {
  const reader = new HttpAnswerReader(method);
  const bytes = Buffer.from(text);
  for (let at = 0; at < bytes.length; at += step) {
    const part = Buffer.from(bytes.subarray(at, at + step));
    const answer = reader.take(part);
    part.fill(0);
    if (answer !== null) return { ...answer, idleMs: reader.idleMs, isEarly: at + step < bytes.length };
  }
  return { ...reader.end(), idleMs: reader.idleMs, isEarly: false };
}

test.each([
  ['a length', `${ok}Content-Length: 4\r\nETag:  "7" \r\n\r\nä\r\n`, { body: 'ä\r\n', headers: { etag: '"7"' } }],
  ['chunks', `${chunked}2;x=y\r\n12\r\nA\r\n34567\r\n890\r\n0\r\nSum: 1\r\n\r\n`, { body: '1234567\r\n890' }],
  ['the end of the connection', `${ok}\r\n12`, { body: '12', idleMs: 0 }],
  ['no body', 'HTTP/1.1 204\r\n\r\n', { status: 204, body: '' }],
  ['a length but no body', 'HTTP/1.1 304 Same\r\nContent-Length: 9\r\n\r\n', { status: 304, body: '' }],
  ['high bytes in a header', `${ok}ETag: ä\r\nContent-Length: 0\r\n\r\n`, { headers: { etag: 'Ã¤' } }],
  ['an interim answer', `HTTP/1.1 100 Continue\r\nContent-Length: 9\r\n\r\n${ok}Content-Length: 0\r\n\r\n`, {}],
  ['a repeated header', `${ok}A: 1\r\na: 2\r\nContent-Length: 0\r\n\r\n`, { headers: { a: '1, 2' } }],
  ['"close"', `${ok}Connection: Close\r\nContent-Length: 0\r\n\r\n`, { idleMs: 0 }],
  ['a time limit', `${ok}Keep-Alive: timeout=5\r\nContent-Length: 0\r\n\r\n`, { idleMs: 4000 }],
  ['version 1.0', 'HTTP/1.0 200 OK\r\nContent-Length: 1\r\n\r\n5', { body: '5', idleMs: 0 }],
])('reads an answer with %s, however it is cut', (_, text, expected) => {
  for (const step of [1, 2, 7, 1000])
    expect(read(text, step)).toMatchObject({ status: 200, idleMs: Infinity, isEarly: false, ...expected });
});

test('the answer to HEAD has no body', () => {
  expect(read(`${ok}Content-Length: 5\r\n\r\n`, 1000, 'HEAD')).toMatchObject({ body: '', idleMs: Infinity });
});

test('a connection with bytes after the answer is not used again', () => {
  for (const more of ['2', 'oops\r\n', 'HTTP/1.1 500 Other\r\nContent-Length: 1\r\n\r\n2'])
    expect(read(`${ok}Content-Length: 1\r\n\r\n1${more}`, 1000)).toMatchObject({ status: 200, body: '1', idleMs: 0 });
});

test.each([`${ok}Content-Length: 2\r\n\r\n12`, `${chunked}2\r\n12\r\n0\r\n\r\n`])(
  'no part of %j is an answer',
  (text) => {
    for (let size = 0; size < text.length; size += 1) expect(() => read(text.slice(0, size), 1000)).toThrow('hang up');
  },
);

test.each([
  ['-ERR unknown', 'does not begin with'],
  ['HTTP/2 200\r\n', 'HPE_INVALID_CONSTANT'],
  ['HTTP/1.1 101 Switching\r\n\r\n', 'another protocol'],
  ['HTTP/2.0 200 OK\r\n\r\n', 'another protocol'],
  [`${ok}oops\r\n`, 'a header has no name'],
  [`${ok}Transfer-Encoding : chunked\r\n`, 'a header has no name'],
  [`${ok}Transfer-Encoding: gzip, chunked\r\n\r\n`, 'more than one Transfer-Encoding'],
  [`${ok}Content-Length: 1\r\nContent-Length: 2\r\n\r\n12`, 'HPE_UNEXPECTED_CONTENT_LENGTH'],
  [`${ok}Content-Length: 1\r\nTransfer-Encoding: chunked\r\n\r\n`, 'Content-Length and Transfer-Encoding'],
  [`${chunked}x\r\n`, 'HPE_INVALID_CHUNK_SIZE'],
  [`${chunked}1\r\n12\r\n`, 'Expected empty line'],
])('refuses %j', (text, why) => {
  expect(() => read(text, 1000)).toThrow(why);
});

test('refuses an answer without an end', () => {
  expect(() => read(`${ok}A: ${'x'.repeat(90_000)}`, 1000)).toThrow('max header size');
  expect(() => read(`${ok}\r\n${'x'.repeat(10_000_000)}`, 65_536)).toThrow('larger than');
});
