import { expect, test } from 'vitest';
import type { CommitSearch } from '#harness/nightly';
import { upgradeCommitSearch } from './commit-search.ts';

test('a search of 0.5.0 keeps its commits and its end, but not its runs', () => {
  const kept = { bad: 'b', good: 'a', test: 'h', nextSeed: 9, failingSeed: 8, end: null, obstacle: null };
  const tallies = { b: { failed: 1, passed: 0, spoiled: 0 } };
  expect(upgradeCommitSearch({ ...kept, tallies } as unknown as CommitSearch)).toEqual({
    ...kept,
    tallies: {},
    unsureEnds: 0,
  });
  const today = { ...kept, tallies, unsureEnds: 1 };
  expect(upgradeCommitSearch(today)).toBe(today);
});
