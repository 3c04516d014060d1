import { expect, test } from 'vitest';
import { termAfter } from './term-after.ts';

test.for([
  ['won term 7, with 3 votes', 7, 7],
  ['won term 7.', 7, 7],
  ['won term=7', 7, undefined],
  ['{"won term": "7"}', 7, undefined],
  ['won \u001b[3mterm\u001b[0m\u001b[2m=\u001b[0m7', 7, undefined],
  ['won term 0x1f', 31, 0],
  ['won term 9007199254740993', '9007199254740993', undefined],
  ['won term 17.2', null, 17],
  ['won term (2, 7)', null, undefined],
] as const)('%j has the term %j, and had %j in earlier releases', ([line, term, earlierTerm]) => {
  expect(termAfter('won term', line)).toEqual({ term, earlierTerm });
});

test('a line without the text is no election', () => {
  expect(termAfter('won term', 'lost term 7')).toBeNull();
});
