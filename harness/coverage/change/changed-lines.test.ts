import { expect, test } from 'vitest';
import { changedLines } from './changed-lines.ts';

/** Each letter is a line. */
function changed(old: string, now: string): string {
  const linesOf = (letters: string) => Array.from(letters, (text, at) => ({ file: 'a.c', line: at + 1, text }));
  return changedLines(linesOf(old), linesOf(now))
    .map(({ line, isEdited }) => `${isEdited ? 'edited' : 'after removal'} ${line}`)
    .join(', ');
}

test.each([
  ['abc', 'abc', ''],
  ['abc', 'axc', 'edited 2'],
  ['abc', 'axybc', 'edited 2, edited 3'],
  ['abcd', 'ad', 'after removal 2'],
  ['abcde', 'xbde', 'edited 1, after removal 3'],
])('from %s to %s: %s', (old, now, expected) => {
  expect(changed(old, now)).toBe(expected);
});
