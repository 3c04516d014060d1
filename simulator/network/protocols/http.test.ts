import { expect, test } from 'vitest';
import { httpMessagesIn } from './http.ts';

test('a chunked body ends after its trailers', () => {
  const answer = 'HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2;part=1\r\nhi\r\n0\r\nDigest: abc\r\n\r\n';
  expect(httpMessagesIn(Buffer.from(answer + answer))?.map(({ body }) => String(body))).toEqual(['hi', 'hi']);
});
