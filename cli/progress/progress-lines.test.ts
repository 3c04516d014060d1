import { expect, test } from 'vitest';
import { unwrapped } from '#foundation';
import { expectShortLines } from '../testing/screen-limits.ts';
import { eventLines, stepLine } from './progress-lines.ts';

const warning = `the baseline keeps its own checks, because ${'it cannot run with the tested ones, and '.repeat(4)}add --set.`;

test('a step is one short line, with short names', () => {
  expect(stepLine('  a kill in app::storage::wal::Log::append: it fails')).toBe('  a kill in Log::append: it fails');
  expect(stepLine(`${warning}\nmore`)).toMatch(/^the baseline .{80,106}…$/);
});

test('an event keeps its last words', () => {
  expectShortLines(eventLines(warning));
  expect(unwrapped(eventLines(warning))).toBe(warning);
});

test.each([`page: /${'long/'.repeat(40)}hunt.html`, `${'a step; '.repeat(20)}npx ballotproof replay store/latest`])(
  'a path or a command stays whole: %s',
  (line) => expect([stepLine(line), eventLines(line)]).toEqual([line, line]),
);
