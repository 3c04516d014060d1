import { expect, test } from 'vitest';
import { newSearch, searchSentence, withResult, withTest } from './commit-search.ts';
import { nextStep } from './next-step.ts';
import { lineOf, type ModelCommit, type ModelHistory, searchModel } from './testing/model-history.ts';

// next-step.unit.long.test.ts counts the wrong blames in thousands of histories.

function changed(model: ModelHistory, changes: Readonly<Record<string, Partial<ModelCommit>>>): ModelHistory {
  return { ...model, commits: new Map([...model.commits].map(([name, one]) => [name, { ...one, ...changes[name] }])) };
}

test.each([
  ['the bad commit itself', '.....B', { kind: 'commit', commit: 'c5' }],
  ['a commit long before the sighting', `....${'B'.repeat(300)}`, { kind: 'commit', commit: 'c4' }],
  ['a commit among others that do not build', '.xx.x.BxxxxxxxB', { kind: 'commit', commit: 'c6' }],
  ['the later of two commits that brought it', '..BBBB..........BBB', { kind: 'commit', commit: 'c16' }],
  ['the rollback of a fix that lasted one commit', '..BBBBBBBBBBBBBBB.RBB', { kind: 'commit', commit: 'c18' }],
  ['a range if the parent does not build', '...xxBB', { kind: 'range', commit: 'c5', good: { commit: 'c2' } }],
  ['no start if nothing earlier builds', `${'x'.repeat(500)}BB`, { kind: 'range', commit: 'c500', good: null }],
  ['no commit if the first one has the bug', 'BBBBB', { kind: 'older', commit: 'c0' }],
  ['a commit after those that fail without the steps', 'WWWWWWWWW.BBBBBB', { kind: 'commit', commit: 'c10' }],
  ['one long after them', `${'W'.repeat(200)}...${'B'.repeat(60)}`, { kind: 'commit', commit: 'c203' }],
  ['no start if they end at the bug', 'WWWWBBB', { kind: 'range', commit: 'c4', good: null }],
  ['no commit of them after some that do not build', 'xxWWWWBBB', { kind: 'range', commit: 'c6', good: null }],
  ['the commit of a bug that needs no steps', '...WWW', { kind: 'commit', commit: 'c3' }],
  ['no commit if the bad one passes', '..BB.', { kind: 'absent', failed: 0, runs: 95 }],
])('the search names %s', (_, letters, end) => {
  const search = searchModel(lineOf(letters, 1), 1);
  expect(search.end).toMatchObject(end);
  expect(Object.keys(search.tallies).length).toBeLessThan(25);
  expect(searchSentence(search).startsWith('Brought by')).toBe(end.kind === 'commit');
});

test('a rare bug that needs no steps is seldom taken for another failure', () => {
  const ends = Array.from({ length: 100 }, (_, seed) => searchModel(lineOf('..WWWW', 0.3), seed).end);
  expect(ends.filter((end) => end?.kind === 'commit').length).toBeGreaterThan(92);
});

test('a merge is blamed only if both parents pass', () => {
  const merge = { c2: { parents: ['c0'] }, c4: { parents: ['c1', 'c3'] } };
  const endOf = (letters: string) => searchModel(changed(lineOf(letters, 1), merge), 1).end;
  expect(endOf('....BB')).toMatchObject({ commit: 'c4', parents: [{ commit: 'c1' }, { commit: 'c3' }] });
  expect(endOf('..BBBB')).toMatchObject({ kind: 'commit', commit: 'c2' });
  expect(endOf('...xBB')).toMatchObject({ kind: 'range', commit: 'c4' });
});

test('a commit whose runs all end with another bug has not passed', () => {
  const { end } = searchModel(changed(lineOf('...BB', 1), { c2: { spoils: 1 } }), 1);
  expect(end).toMatchObject({ kind: 'range', good: { commit: 'c1' }, why: expect.stringContaining('another bug') });
});

test('a commit that only renames the failure is not blamed, and one that adds a bug to another is', () => {
  const endsOf = (model: ModelHistory) => Array.from({ length: 100 }, (_, seed) => searchModel(model, seed).end);
  const older = { c0: { spoils: 0.3 }, c1: { spoils: 0.3 } };
  const renamed = endsOf(changed(lineOf('..BB', 0.3), older));
  expect(renamed.filter((end) => end?.kind === 'commit').length).toBeLessThan(3);
  expect(renamed[0]).toMatchObject({ kind: 'range', commit: 'c2', why: expect.stringContaining('add "Other crash"') });
  const both = changed(lineOf('..BB', 0.3), { ...older, c2: { spoils: 0.3 }, c3: { spoils: 0.3 } });
  for (const model of [both, changed(lineOf('..BB', 1), older)])
    expect(endsOf(model).filter((end) => end?.kind === 'commit').length).toBeGreaterThan(90);
});

test('a commit that made the bug three times as frequent is seldom blamed', () => {
  const model = changed(lineOf('..BBBBBB', 1), { c2: { rate: 0.3 }, c3: { rate: 0.3 } });
  const blamed = Array.from({ length: 200 }, (_, seed) => searchModel(model, seed).end?.commit);
  expect(blamed.filter((commit) => commit === 'c2').length).toBeGreaterThan(185);
});

test('a commit that is said to be good saves builds, but is not believed', () => {
  const goodUpTo = (last: number) =>
    Object.fromEntries(Array.from({ length: last + 1 }, (_, at) => [`c${at}`, { isGood: true }]));
  const young = changed(lineOf(`${'.'.repeat(30)}BB`, 1), goodUpTo(29));
  expect(Object.keys(searchModel(young, 1).tallies).toSorted()).toEqual(['c29', 'c30', 'c31']);
  expect(searchModel(changed(lineOf('..BBBBBB', 1), goodUpTo(5)), 1).end).toMatchObject({ commit: 'c2' });
});

test('a seed that fails wherever the bug is saves runs', () => {
  const model = lineOf(`${'.'.repeat(20)}${'B'.repeat(100)}`, 0.1);
  const runs = (isExact: boolean): number =>
    Array.from({ length: 10 }, (_, seed) => searchModel({ ...model, isExact }, seed).runs).reduce((a, b) => a + b);
  expect(runs(true)).toBeLessThan(0.8 * runs(false));
});

test('another test keeps the commits that have failed, and none of the passes', () => {
  const { commits } = lineOf('..BB', 1);
  const search = withTest(searchModel({ commits, bad: 'c3' }, 1), 'other');
  expect(Object.keys(search.tallies).toSorted()).toEqual(['c2', 'c3']);
  expect(nextStep(commits, search, null)).toMatchObject({ trial: { commit: 'c3', runs: 1 } });
});

test('another definition keeps no commit, because its clients and checks may let one pass', () => {
  const search = { ...searchModel({ commits: lineOf('..BB', 1).commits, bad: 'c3' }, 1), test: 'keys-definition' };
  expect(Object.keys(withTest(search, 'other-definition').tallies).toSorted()).toEqual(['c2', 'c3']);
  expect(withTest(search, 'keys-other').tallies).toEqual({});
});

test('no seed runs twice, apart from the one that has failed', () => {
  const result = { passed: 2, hasFailed: true, spoiled: null, seeds: 3 };
  const search = withResult(newSearch('c1'), { commit: 'c1', seed: 50, runs: 8 }, result);
  expect(search).toMatchObject({ failingSeed: 52, nextSeed: 53, tallies: { c1: { failed: 1, passed: 2 } } });
});
