import { expect, test } from 'vitest';
import { type CommitSearch, newSearch, noRuns, withEnd, withRetries } from './commit-search.ts';

const tested = { commit: 'c', subject: '', failed: 2, runs: 2 };
const range = { kind: 'range', ...tested, good: null, why: '' } as const;
const tallies = { a: { ...noRuns, spoiled: 8, others: { Crash: 8 } }, b: { ...noRuns, spoiled: 8, why: 'no build' } };
const search: CommitSearch = { ...newSearch('c'), tallies };

test('the commits that an earlier call has skipped get new tries, once for each end', () => {
  const again = withRetries(search, range, tallies) ?? search;
  expect(again.tallies).toEqual({ a: tallies.a, b: noRuns });
  expect(withRetries({ ...again, tallies }, range, tallies)).toBeNull();
  const ended = withEnd({ ...again, tallies }, range);
  expect([ended.unsureEnds, withRetries(ended, range, tallies)?.tallies]).toEqual([1, again.tallies]);
});

test('an answer holds, and so does an end whose builds have just failed', () => {
  expect(withRetries(search, { kind: 'commit', ...tested, parents: [] }, tallies)).toBeNull();
  expect(withRetries(search, range, {})).toBeNull();
});
