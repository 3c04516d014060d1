import { expect, test } from 'vitest';
import { isStandstill } from './standstills.ts';

test('a gap is no standstill if it is short, or if a node may have taken the processors or the memory', () => {
  const gap = { forMs: 35_000, queuedMs: 40, faults: 2 };
  const gaps = [gap, { ...gap, forMs: 3000 }, { ...gap, queuedMs: 33_000 }, { ...gap, faults: 4000 }];
  expect(gaps.map(isStandstill)).toEqual([true, false, false, false]);
});
