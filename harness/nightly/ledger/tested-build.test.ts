import { describe, expect, test } from 'vitest';
import type { NightRecord } from '../night.ts';
import { after, file, last, type Night, needs, passed, retested, screenOf, statesOf } from '../testing/made-nights.ts';

/** `old` is older than the bug, `early` brings it, `a` shows it, `fix` mends it, and `side` is a branch without that. */
const parents: Readonly<Record<string, string>> = {
  early: 'old',
  a: 'early',
  fix: 'a',
  later: 'fix',
  side: 'a',
  next: 'a',
};

/** A night in a whole clone. `declaring`: the commit whose trailer names the bug. */
function on(commit: string, records: readonly NightRecord[], declaring?: string): Night {
  const line = (one?: string): readonly string[] => (one === undefined ? [] : [one, ...line(parents[one])]);
  const has = line(commit);
  const lacks = ['old', ...Object.keys(parents)].filter((one) => !has.includes(one));
  const declares = has.flatMap((one) => (one === declaring ? { bug: 'abcdef', commit: one } : []));
  const precedes = lacks.filter((one) => line(one).includes(commit));
  return [commit, records.map((record) => ({ ...record, history: { commit, has, lacks, precedes, declares } }))];
}

const first = on('a', [needs('power', { test: file })]);
const fixed = on('fix', [passed, retested(8)]);

/** A nightly run in a clone that has only these commits. */
function shallow(has: readonly [string, ...string[]], records: readonly NightRecord[]): Night {
  const history = { commit: has[0], has, lacks: [], declares: [], isShallow: true } as const;
  return [has[0], records.map((record) => ({ ...record, history }))];
}

describe('a shallow clone', () => {
  test('is unknown if it cannot tell whether the build has a fix', () => {
    const side = shallow(['side'], [passed]);
    expect(last(first, fixed, side)).toMatchObject({ verdict: 'unknown', reasonId: 'shallowClone' });
    expect(screenOf(first, fixed, side)).toMatch(/^UNKNOWN: [^]*shallow[^]*abcdef[^]*fetch-depth: 0/);
    const declared = on('fix', [passed, retested(3)], 'fix');
    expect(last(first, declared, shallow(['side'], [passed, retested(1)])).reasonId).toBe('shallowClone');
  });

  test('is green if it has the commit of the fix, or has just proved it', () => {
    expect(last(first, fixed, shallow(['later', 'fix'], [passed])).verdict).toBe('green');
    expect(last(first, shallow(['fix'], [passed, retested(8)])).verdict).toBe('green');
  });
});

test('a fix that was declared before the ledger knew the bug is refuted by its first sighting', () => {
  const unchecked = [{ bug: 'abcdef', commit: 'early' }];
  const seen = first[1].map((record) => ({
    ...record,
    ...(record.history && { history: { ...record.history, unchecked } }),
  }));
  expect(last(['a', seen], on('next', [passed], 'early')).bugs).toMatchObject([{ declared: null, refuted: ['early'] }]);
});

test('a build stays the same if its hash is stored with another length', () => {
  for (const commit of ['1af6df4', '1af6df4c09b2'])
    expect(last(['1af6df4c0', [after('power')]], [commit, [passed]]).bugs).toMatchObject([{ isAffected: true }]);
});

describe('a fixed bug', () => {
  test('is red on the build that has shown it, also without Git and under another test, and has its test file', () => {
    for (const old of [on('a', [passed]), ['a', [{ ...passed, command: 'run bank' }]] as const])
      expect(last(first, fixed, old)).toMatchObject({ verdict: 'red', bugs: [{ state: 'open', test: { hash: 'h' } }] });
  });

  test('is open on a branch without its fix, until its test file passes there too', () => {
    expect(statesOf(first, fixed, on('side', [passed]))).toEqual(['open']);
    expect(statesOf(first, fixed, on('side', [passed, retested(8)]))).toEqual(['fixed']);
  });

  test('is not back if it shows on such a branch, and is fixed again where the fix is', () => {
    const side = on('side', [after('power')]);
    expect(last(first, fixed, side).findings).toMatchObject([{ state: 'again' }]);
    expect(last(first, fixed, side, on('later', [passed]))).toMatchObject({ gone: ['abcdef12-power'] });
    expect(statesOf(first, fixed, side, on('later', [after('power')]))).toEqual(['back']);
  });

  test('stays fixed on a new commit if Git cannot tell, unless that has the programs of the bug', () => {
    const built = (commit: string, build: string, records: readonly NightRecord[]): Night => [
      commit,
      records.map((record) => ({ ...record, systems: [{ name: 'kv', commit, build }] })),
    ];
    const nights = [built('a', '1', first[1]), built('fix', '2', fixed[1])];
    expect(['3', '1'].map((hash) => last(...nights, built('x', hash, [passed])).verdict)).toEqual(['green', 'red']);
  });

  test('has no fix in a commit that is older than the bug', () => {
    expect(statesOf(first, on('old', [passed, retested(8)]), on('next', [passed]))).toEqual(['open']);
    expect(statesOf(first, on('old', [passed, retested(8)]), on('early', [passed]))).toEqual(['open']);
  });
});

test('passes add up over the nights of one branch', () => {
  const half = [passed, retested(4)];
  expect(statesOf(first, on('fix', half), on('later', half))).toEqual(['fixed']);
  expect(statesOf(first, on('fix', half), on('side', [after('power')]), on('later', [passed, retested(5)]))).toEqual([
    'fixed',
  ]);
  expect(statesOf(first, on('fix', half), on('side', half))).toEqual(['open']);
  expect(statesOf(first, on('old', half), on('next', half))).toEqual(['open']);
});

test('the passes of a fix do not count for a commit that has the old programs again', () => {
  const built = (build: string, [commit, records]: Night): Night => [
    commit,
    records.map((record) => ({ ...record, systems: [{ name: 'kv', commit, build }] })),
  ];
  const nights = [built('1', first), built('2', on('fix', [passed, retested(7)]))];
  const verdictOn = (build: string) => last(...nights, built(build, on('later', [passed, retested(3)]))).verdict;
  expect(['3', '1'].map(verdictOn)).toEqual(['green', 'red']);
});

describe('a fix that a commit declares', () => {
  const samePrograms = ([commit, records]: Night): Night => [
    commit,
    records.map((record) => ({ ...record, systems: [{ name: 'kv', commit, build: '1' }] })),
  ];
  const declared = on('fix', [passed, retested(3)], 'fix');

  test('ends the red nights, and is confirmed later', () => {
    expect(last(...[first, on('fix', [passed, retested(3)])].map(samePrograms)).verdict).toBe('red');
    expect(screenOf(...[first, declared].map(samePrograms))).toMatch(
      /^GREEN: nothing[^]*^Fixed: +abcdef .* fix says so, and 3 of the needed 8 runs have passed\.$/m,
    );
    expect(statesOf(first, declared, on('later', [passed, retested(5)], 'fix'))).toEqual(['fixed']);
  });

  test('counts no more once its commit is reverted', () => {
    const reverted = on('later', [passed, retested(3)]);
    expect(last(...[first, declared, reverted].map(samePrograms))).toMatchObject({
      verdict: 'red',
      bugs: [{ declared: null }],
    });
  });

  test('counts no more once the bug has come back, and not on another branch', () => {
    const back = on('fix', [passed, needs('power', { kind: 'regression', retests: 'h' })], 'fix');
    expect(last(first, declared, back)).toMatchObject({ verdict: 'red', bugs: [{ state: 'back' }] });
    for (const rest of [[back, on('later', [passed], 'fix')], [on('side', [passed], 'fix')]])
      expect(last(first, declared, ...rest).bugs).toMatchObject([{ state: 'open', declared: null }]);
  });
});
