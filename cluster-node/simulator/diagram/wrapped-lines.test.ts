import { expect, test } from 'vitest';
import { wrappedLines } from './wrapped-lines.ts';

test.each([
  ['a short text is one line', 'n1 votes', ['n1 votes']],
  ['lines end between words', 'n1 votes for x=1 in round 2', ['n1 votes', 'for x=1 in', 'round 2']],
  ['a long word is cut', 'x=1234567890123', ['x=12345678', '90123']],
  ['what is too long ends with a mark', 'one two three four five six seven', ['one two', 'three four', 'five six…']],
])('%s', (_what, text, lines) => {
  expect(wrappedLines(text, 10, 3)).toEqual(lines);
});

test('a megabyte of text is cut to a few lines', () => {
  expect(wrappedLines('x'.repeat(1_000_000), 80, 5)).toHaveLength(5);
});
