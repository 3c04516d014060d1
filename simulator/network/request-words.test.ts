import { expect, test } from 'vitest';
import { requestWords } from './request-words.ts';

test.each([
  [
    'a query of PostgreSQL whose length is a letter',
    'Q\0\0\0Ninsert into orders values (17)\0',
    'insert into orders values',
  ],
  ['HTTP', 'POST /pay/17/3f2a-beef HTTP/1.1\r\nHost: shop\r\n\r\n', 'POST pay'],
  ['Redis', '*3\r\n$5\r\nLPUSH\r\n$4\r\njobs\r\n$7\r\norder17\r\n', 'LPUSH jobs'],
  ['a path with hyphens', 'POST /cancel-order/order-17/beef-face-4f2a HTTP/1.1\r\n\r\n', 'POST cancel-order'],
  ['TLS', '\x17\x03\x03\0\x20 any letters', ''],
])('the words of %s', (_what, request, expected) => {
  expect(requestWords(Buffer.from(request, 'latin1'), {}).join(' ')).toBe(expected);
});

test('a secret is none of the words', () => {
  expect(requestWords(Buffer.from('AUTH opensesame'), { PASSWORD: 'opensesame' }).join(' ')).toMatch(
    /^AUTH(?!.*sesame)/,
  );
});
