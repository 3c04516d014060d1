import { expect, test } from 'vitest';
import { seededRng } from '#foundation';
import { finalReadsOf } from './final-reads.ts';
import { singleSet } from './single-set.ts';
import { drive, usualOptions } from './testing/drive.ts';

const asked = { processes: 4, rng: seededRng(5), opTimeNs: 5e6, opsMax: 200 };

test('every operation adds a unique element', () => {
  const ops = drive(singleSet.generator(usualOptions), { ...asked, outcome: ({ value }) => ({ type: 'ok', value }) });
  expect(new Set(ops.map(({ value }) => value)).size).toBe(200);
  expect(new Set(ops.map(({ f }) => f))).toEqual(new Set(['add']));
});

test('at the end the set is read through every node, until that succeeds', () => {
  let attempts = 0;
  const ops = drive(finalReadsOf(singleSet, [], ['n1', 'n2']), {
    ...asked,
    outcome: () => ({ type: ++attempts <= 3 ? 'fail' : 'ok', value: [] }),
  });
  expect(ops.length).toBe(5);
  expect(new Set(ops.map(({ node }) => node))).toEqual(new Set(['n1', 'n2']));
  expect(ops.every(({ final }) => final === true)).toBe(true);
});
