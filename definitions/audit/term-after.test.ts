import { expect, test } from 'vitest';
import { termAfter } from './term-after.ts';

test.for([
  ['won term 7, with 3 votes', 7],
  ['won term 7.', 7],
  ['won term=7', 7],
  ['{"won term": "7"}', 7],
  ['won \u001b[3mterm\u001b[0m\u001b[2m=\u001b[0m7', 7],
  ['won term 0x1f', 31],
  ['won term 9007199254740993', '9007199254740993'],
  ['won term 17.2', null],
  ['won term (2, 7)', null],
] as const)('%j has the term %j', ([line, term]) => {
  expect(termAfter('won term', line)).toEqual({ term });
});

test('a line without the text is no election', () => {
  expect(termAfter('won term', 'lost term 7')).toBeNull();
});
