import { globSync } from 'node:fs';
import { expect, test } from 'vitest';
import { caseFile, cases, casesNamed, suiteSecondsMax } from './cases.ts';
import { plannedSeconds } from './schedule.ts';
import { projectDirectory } from './testing/shell.ts';

test('the table has one row for each file of a case', () => {
  const exclude = ['**/node_modules', 'dist', 'store'];
  const files = globSync('**/*.acceptance.test.ts', { cwd: projectDirectory, exclude });
  expect(cases.map(caseFile).toSorted()).toEqual(files.toSorted());
});

test('the whole suite fits into 160 minutes', () => {
  expect(plannedSeconds(cases)).toBeLessThanOrEqual(suiteSecondsMax);
});

test.each([
  ['roles', ['roles']],
  ['compose', ['compose-endings', 'compose-features']],
  ['comp', []],
  ['', []],
])('"%s" names %j', (words, names) => {
  expect(casesNamed(words).map(({ name }) => name)).toEqual(names);
});
