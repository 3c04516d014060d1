import { expect, test } from 'vitest';
import { requestName } from './request-name.ts';

const resp = (...words: readonly string[]): string =>
  `*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`;

test.each([
  [resp('AUTH', 'open-sesame'), 'AUTH'],
  [resp('LPUSH', 'jobs', 'first'), 'LPUSH'],
  [resp('CONFIG', 'SET', 'requirepass', 'open-sesame'), 'CONFIG SET'],
  [resp('MULTI') + resp('INCR', 'visits') + resp('EXEC'), 'MULTI INCR'],
  ['POST /orders/17/pay?token=sesame HTTP/1.1\r\nAuthorization: sesame\r\n\r\n', 'POST orders pay'],
  ['GET http://ann:sesame@shop/cancel-order/xKqTbnWz/deadbeef HTTP/1.1\r\n\r\n', 'GET cancel-order'],
  ['PUT /kv/colour HTTP/1.1\r\n\r\n', 'PUT'],
  ['Q\0\0\0Ninsert into public."orders" values (\'sesame\')\0', 'insert into orders'],
  ["P\0\0\0\x40s1\0SELECT 'from sesame', id FROM users WHERE name = $1\0", 'SELECT FROM users'],
  ["\x20\0\0\0\x03update payouts set note = 'sesame'", 'update payouts'],
  ["Q\0\0\0\x30alter user ann password 'sesame'\0", 'alter'],
  ['p\0\0\0\x10open-sesame\0', ''],
  ['sesame\n', ''],
  ['set colour 0 0 4\r\nblue\r\n', 'set'],
  ['{"token": "sesame", "op": "claim"}\n', 'claim'],
  ['\x17\x03\x03\0\x20\0select letters', ''],
])('%j has the name "%s"', (request, name) => {
  expect(requestName(request)).toBe(name);
});
