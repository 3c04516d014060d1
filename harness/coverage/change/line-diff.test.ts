import { expect, test } from 'vitest';
import { lineDiff } from './line-diff.ts';

// Each letter is a line.
test.each([
  ['abc', 'abc', ''],
  ['abc', 'axc', '-1 +1 before 2'],
  ['abc', 'axybc', '- +1,2 before 3'],
  ['abcd', 'ad', '-1,2 + before 1'],
  ['abcde', 'xbde', '-0 +0 before 1; -2 + before 2'],
  ['', 'ab', '- +0,1 before 2'],
  ['ab', '', '-0,1 + before 0'],
])('from "%s" to "%s": %s', (old, now, expected) => {
  const hunks = lineDiff(old.split(''), now.split(''));
  expect(
    hunks?.map(({ removed, added, next }) => `-${removed.join()} +${added.join()} before ${next}`).join('; '),
  ).toBe(expected);
});
