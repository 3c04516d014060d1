import { expect, test } from 'vitest';
import { numberOfPadded, paddedBytesMin, paddedNumber } from './padded-number.ts';

test('a number is padded to a given size and parsed back', () => {
  expect(paddedNumber(17, 20)).toBe('17/20 17/20 17/20 17');
  for (const bytes of [paddedBytesMin, 100, 1024]) {
    const texts = [0, 1, 17, 123_456].map((number) => paddedNumber(number, bytes));
    expect(texts.map(({ length }) => length)).toEqual([bytes, bytes, bytes, bytes]);
    expect(texts.map(numberOfPadded)).toEqual([0, 1, 17, 123_456]);
  }
});

test('non-string values are unchanged', () => {
  expect([null, 17, undefined].map(numberOfPadded)).toEqual([null, 17, undefined]);
});

const whole = paddedNumber(17, 1024);
const other = paddedNumber(18, 1024);

test.each([
  ['a mixture of two values', whole.slice(0, 512) + other.slice(512), 'then from byte 513 "8/1024 '],
  ['a text that was cut', whole.slice(0, 512), 'damaged: 512 bytes of "17/1024"'],
  ['a text that was extended', whole + whole, 'damaged: 2048 bytes'],
  ['a gap of zeros', whole.slice(0, 600) + '\0'.repeat(100) + whole.slice(700), 'then from byte 600'],
  ['one wrong byte at the end', `${whole.slice(0, -1)}x`, 'then from byte 1023 "x"'],
  ['a number without its padding', '17', 'damaged: 2 bytes of "17"'],
  ['an empty text', '', 'damaged: 0 bytes'],
])('%s is reported as damage, with a short description', (_name, text, words) => {
  const found = numberOfPadded(text);
  expect(found).toContain(words);
  expect(String(found).length).toBeLessThan(120);
  expect(numberOfPadded(found)).toBe(found);
});
