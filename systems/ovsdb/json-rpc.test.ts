import { expect, test } from 'vitest';
import { readResponse } from './json-rpc.ts';

const first = JSON.stringify({ id: 7, result: [{ text: 'é } " \\ {' }], error: null });

test('a response ends at its own closing brace, and not at one in a text', () => {
  expect(readResponse(Buffer.from(`${first}{"id":8}`))).toEqual({
    id: 7,
    answer: JSON.parse(first),
    bytes: Buffer.byteLength(first),
  });
});

test('no part of a response counts as complete', () => {
  const whole = Buffer.from(first);
  for (let bytes = 0; bytes < whole.length; bytes++) expect(readResponse(whole.subarray(0, bytes))).toBeNull();
});
