import { expect, test } from 'vitest';
import { earlierMessages, namesError } from './crash-names.ts';

const lastLine = (tail: string): string => tail.split('\n').at(-1) ?? '';

test('a crash in an indented log had the name of the banner', () => {
  expect(earlierMessages(['Up', '  opening', '  torn'], 'Up\nopening\ntorn', lastLine)).toEqual(['Up']);
  expect(earlierMessages(['of an earlier life', 'Up', 'torn'], 'Up\ntorn', lastLine)).toEqual([]);
});

test.each([
  ['==> Error starting the server', true],
  ['cannot open the journal', true],
  ['==> Starting the server', false],
  ['[info] 0 keys left', false],
])('"%s" names an error: %s', (message, answer) => {
  expect(namesError(message)).toBe(answer);
});
