import { expect, test } from 'vitest';
import { chooseTests } from './choose-tests.ts';

const times = {
  'a/far.test.ts': 0,
  'a/docs-links.test.ts': 3,
  'b/above.test.ts': 0.1,
  'b/c/beside.test.ts': 2,
  'b/c/heavy.process.test.ts': 80,
  'b/c/own.long.test.ts': 1,
  'b/c/own.test.ts': 3,
};

test.each([
  ['b/c/own.ts', 'own new beside above far', 'own.long heavy.process'],
  ['b/c/testing/store.c', 'new beside own above far', 'own.long heavy.process'],
  ['README.md', 'docs-links far above', ''],
  [undefined, 'far above', ''],
])('a change of %s runs "%s", and names "%s"', (file, ...expected) => {
  const { chosen, leftOut } = chooseTests(file ? [file] : [], [...Object.keys(times), 'b/c/new.test.ts'], times);
  expect([chosen, leftOut].map((files) => files.join(' ').replaceAll(/\w\/|\.test\.ts/g, ''))).toEqual(expected);
});

test('a folder with too many tests runs the test of the changed file, and names all that do not fit', () => {
  const tests = Array.from({ length: 100 }, (_, index) => `a/${index}.test.ts`);
  const { chosen, leftOut } = chooseTests(['a/99.ts'], tests, {});
  expect([chosen[0], chosen.length + leftOut.length]).toEqual(['a/99.test.ts', 100]);
  expect(chosen.length).toBeLessThan(40);
});
