import { expect, test } from 'vitest';
import { markedBytes } from './marked-bytes.ts';

const number = 1_718_394_013;
const isFound = (bytes: Buffer, wanted = number): boolean => markedBytes(wanted).some((form) => bytes.includes(form));

test.each(['', 'a', 'ab', 'abc', '{"value":'])('a number is found in base64 after "%s"', (before) => {
  const encoded = Buffer.from(Buffer.from(`${before}${number}}`).toString('base64'));
  expect(isFound(encoded)).toBe(true);
  expect(isFound(encoded, number + 1000)).toBe(false);
});

test('a number is found as digits and in binary', () => {
  const binary = Buffer.alloc(8);
  binary.writeInt32LE(number, 2);
  expect(isFound(binary)).toBe(true);
  expect(isFound(Buffer.from(`SET k ${number}`))).toBe(true);
});
