import { expect, test } from 'vitest';
import { logPattern, logPatternObjection, logPatternText } from './log-pattern.ts';

test.each([
  ['/[1-9] lost/', '3 lost', '0 lost'],
  ['checksum mismatch', '\u001b[31mchecksum\u001b[0m mismatch', '\u001b[31mchecksum\u001b[0m match'],
  ['/torn page/', 'a torn page', 'torn'],
  ['/corrupt/', 'is corrupt', 'sound'],
  ['/corrupt/i', 'CORRUPT', 'sound'],
  ['/I/O error \\d/', 'I/O error 5', 'I/O error'],
  [/corrupt/g, 'is corrupt', 'sound'],
  ['a.c (x)', 'a.c (x)', 'abc x'],
  ['/data/', 'lost /data/wal', 'no data'],
  ['/lost+found/', 'in /lost+found/', 'lostfound'],
  ['/var/my db/', '/var/my db/1', 'var/my db'],
  ['/db (old)/', 'in /db (old)/', 'db'],
])('%s finds %j, but not %j', (entry, found, other) => {
  expect([found, found, other].map(logPattern(logPatternText(entry)))).toEqual([true, true, false]);
});

test.each([
  ['/[a/', 'which is no regular expression (Unterminated character class);'],
  ['/a|/', 'which matches every line'],
])('%j is unusable as a pattern, and counts as a text', (entry, objection) => {
  expect(logPatternObjection(entry)).toContain(objection);
  expect([`in ${entry}`, 'a'].map(logPattern(entry))).toEqual([true, false]);
});
