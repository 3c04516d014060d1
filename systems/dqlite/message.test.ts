import { expect, test } from 'vitest';
import { encodedMessage, Fields, parameters, readMessage, text, word } from './message.ts';

const endOfRows = word(2n ** 64n - 1n);

test('a request has its number of words, its type, and fields of whole words', () => {
  const words = encodedMessage(8, [text('12345678'), ...parameters(['a', ''])])
    .toString('hex')
    .match(/.{16}/g);
  expect(words).toEqual([
    '0500000008000000',
    '3132333435363738',
    '0000000000000000',
    '0203030000000000',
    '6100000000000000',
    '0000000000000000',
  ]);
});

test('a message is read only when it is complete', () => {
  const message = encodedMessage(6, [word(1), word(2)]);
  for (const bytes of [3, message.length - 1]) expect(readMessage(message.subarray(0, bytes))).toBeNull();
  expect(readMessage(Buffer.concat([message, message]))).toMatchObject({ answer: { type: 6 }, bytes: 24 });
});

test.each([
  ['not a text', [word(1), word(7), endOfRows]],
  ['more than one row', [word(3), text('1'), word(3), text('2'), endOfRows]],
  ['too short', [word(3), text('1')]],
])('a result is refused: %s', (problem, rows) => {
  const fields = new Fields(Buffer.concat([word(1), text('value'), ...rows]));
  expect(() => fields.onlyText()).toThrow(problem);
});
