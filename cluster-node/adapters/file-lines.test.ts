import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { testFolder } from '#foundation/testing';
import { fileLines } from './file-lines.ts';

test.each([
  ['an empty file', ''],
  ['a torn last line', 'a\n\nb'],
  ['lines and characters that cross the ends of chunks', `${'€'.repeat(100_000)}\n${'ä€\n'.repeat(30_000)}`],
])('the lines are those of the whole text: %s', (_, text) => {
  const path = join(testFolder('lines-'), 'file');
  writeFileSync(path, text);
  expect([...fileLines(path)].flat()).toEqual(text.split('\n'));
});
