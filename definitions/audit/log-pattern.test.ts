import { expect, test } from 'vitest';
import { logPattern, logPatternsObjection, logPatternText } from './log-pattern.ts';

test.each([
  ['/[1-9] lost/', '3 lost', '0 lost'],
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
  [['/[a/'], '"alarms" has "/[a/", which is no regular expression (Unterminated character class);'],
  [['/a|/'], 'which matches every line'],
  [[''], 'which matches every line'],
  ['lost', 'has to be a list'],
  [[3], 'has to be a list'],
])('%j is refused', (entries, objection) => {
  expect(logPatternsObjection('alarms', entries)).toContain(objection);
});
