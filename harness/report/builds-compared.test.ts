import { expect, test } from 'vitest';
import { type ChangedCode, type ShownDifference, shownDifferenceLines } from './builds-compared.ts';

const code: ChangedCode = {
  function: 'vote',
  file: '/src/a.cc',
  line: 31,
  is: 'changed',
  atMs: 4070,
  isSinceInput: true,
};
const shown: ShownDifference = {
  kind: 'packet',
  atMs: 4083,
  node: 'n3',
  tested: 'sends to n2: yes\u001b[2J',
  baseline: 'sends to n2: no',
  shifted: null,
  code,
};

test('names the changed line, and escapes what a node has sent', () => {
  expect(shownDifferenceLines(shown)).toEqual([
    'Both builds do the same until 4.083 s. Then n3, after vote (a.cc:31, changed):',
    String.raw`  your change   sends to n2: yes\u001b[2J`,
    '  the baseline  sends to n2: no',
  ]);
});

test.each<[Partial<ShownDifference>, string]>([
  [{ code: 'unknown' }, 'Then n3:'],
  [{ code: 'none' }, 'Then n3, where no changed function has run in the last 5 s:'],
  [{ code: { ...code, is: 'function' } }, 'after vote (changed, begins at a.cc:31):'],
  [
    { code: { ...code, isSinceInput: false } },
    'which ran vote (a.cc:31, changed) 13 ms earlier, before its last input:',
  ],
  [
    { shifted: { atMs: 4071, node: 'n1' } },
    '4.071 s. Then the timing shifts on n1, after vote (a.cc:31, changed). At 4.083 s, n3:',
  ],
])('claims no more than is known: %j', (more, words) => {
  expect(shownDifferenceLines({ ...shown, ...more })[0]).toContain(words);
});
