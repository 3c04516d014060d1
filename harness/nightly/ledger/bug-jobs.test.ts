import { expect, test } from 'vitest';
import { newSearch } from '../commit-search/commit-search.ts';
import type { BugWork, NightRecord } from '../night.ts';
import { after, file, jobsOf, type Night, needs, passed, retest, screenOf } from '../testing/made-nights.ts';

const kindsOf = (...nights: readonly Night[]): readonly string[] => jobsOf(...nights).map(({ kind }) => kind);
const worked = (work: BugWork): NightRecord => ({ ...passed, kind: 'work', work });
const shrunk = { ...file, isShrunk: true };
const changed: Night = ['b', [passed]];

test('a test file runs on a changed build, and gets more runs if it has failed only late', () => {
  const first: Night = ['a', [needs('power', { test: shrunk })]];
  expect([kindsOf(first, ['a', [passed]]), kindsOf(first, changed)]).toEqual([['search'], ['retest', 'search']]);
  const runsOf = (...nights: readonly Night[]): number => Number(Reflect.get(jobsOf(...nights)[0] ?? {}, 'runs'));
  const late = needs('power', { test: { ...shrunk, failed: 3, runs: 9 } });
  expect([runsOf(first, changed), runsOf(['a', [late]], changed) > 20]).toEqual([8, true]);
});

test('an explanation goes on with its run, or else with a fresh failure of the test file', () => {
  const first = (directory: string): Night => ['a', [after('power', { test: file, directory })]];
  expect(kindsOf(first('here'), ['a', [passed]])).toEqual(['explain', 'search']);
  expect(kindsOf(first('gone'), ['a', [passed]])).toEqual(['retest', 'search']);
  const withSteps = (isDone: boolean): Night => {
    const run = needs('power', { test: shrunk, directory: 'here' });
    return ['a', [run, worked({ bug: 'abcdef', job: 'explain', run, isFirst: true, isDone })]];
  };
  expect([false, true].map((isDone) => kindsOf(withSteps(isDone)))).toEqual([['explain', 'search'], ['search']]);
  const fresh = after('power', { ...retest, directory: 'here' });
  expect(jobsOf(first('gone'), ['a', [passed, fresh]])[0]).toMatchObject({ run: { directory: 'here' } });
  expect(kindsOf(['a', [after('power', { test: file, directory: 'here', isFromWorker: true })]])).not.toContain(
    'explain',
  );
});

test('nobody is blamed until the search has ended, and a better file gets another one only if it has named no commit', () => {
  const first: Night = ['a', [needs('power', { test: shrunk })]];
  const tested = { commit: '5f27bf0123', subject: 'Use the locks', failed: 9, runs: 10 };
  const parents = [{ commit: '978ca54123', subject: '', failed: 0, runs: 40 }];
  const searched = (end: ReturnType<typeof newSearch>['end'], hash = 'h'): Night => [
    'a',
    [passed, worked({ bug: 'abcdef', job: 'search', search: { test: hash, state: { ...newSearch('a'), end } } })],
  ];
  expect(screenOf(first, searched(null))).toMatch(/Lost write\. +First seen 2027-01-10 \(a\)\./);
  const found = searched({ kind: 'commit', ...tested, parents });
  expect(screenOf(first, found)).toContain(
    'Brought by 5f27bf0 "Use the locks": its test fails 9 of 10 runs there, and 0 of 40 on 978ca54.',
  );
  expect(screenOf(first, searched({ kind: 'commit', ...tested, parents }, 'of another bug'))).not.toContain('Brought');
  const absent = searched({ kind: 'absent', ...tested, why: null });
  expect([searched(null), found, absent].map((night) => kindsOf(first, night).length)).toEqual([1, 0, 0]);
  const better: Night = ['a', [needs('power', { test: { ...shrunk, hash: 'better' } })]];
  const doubtful: Night = ['a', [needs('power', { test: { ...file, isDoubtful: true } })]];
  expect([found, absent].map((night) => kindsOf(doubtful, night, better))).toEqual([[], ['search']]);
  expect(kindsOf(['a+', first[1]])).toEqual([]);
});

test('a search that has skipped commits gets a few more turns', () => {
  const end = { kind: 'range', commit: 'a', subject: '', failed: 2, runs: 2, good: null, why: '' } as const;
  const ended = (unsureEnds: number): Night => [
    'a',
    [
      passed,
      worked({ bug: 'abcdef', job: 'search', search: { test: 'h', state: { ...newSearch('a'), end, unsureEnds } } }),
    ],
  ];
  const first: Night = ['a', [needs('power', { test: shrunk })]];
  expect([0, 1, 3, 4].map((count) => kindsOf(first, ended(count)))).toEqual([[], ['search'], ['search'], []]);
});

test('a bug without a test file repeats only its failing run, and only once', () => {
  const repeated = (changes: Partial<NightRecord>): unknown => jobsOf(['a', [after('power', changes)]], changed)[0];
  const hunt = {
    command: 'hunt --system ./kv.yaml',
    reproduce: 'npx ballotproof run set --system kv.yaml --seed 7 --rate 5   # at Ballotproof commit 1',
  };
  expect(repeated({})).toMatchObject({ command: 'run set', seed: 1 });
  expect(repeated(hunt)).toMatchObject({ command: 'run set --system kv.yaml --rate 5', seed: 7 });
  const refused = [
    { ...hunt, reproduce: 'npx ballotproof replay store/tries/1' },
    { ...hunt, command: 'hunt --system other.yaml' },
    { ...hunt, isFromWorker: true },
    { ...hunt, command: `${hunt.command} --baseline old.yaml`, standing: 'baseline' },
    { command: 'run set --nemesis "power' },
    { tookMs: 2000 },
  ] as const;
  expect(refused.flatMap((changes) => repeated(changes) ?? [])).toEqual([]);
  expect(
    jobsOf(['a', [after('power')]], ['b', [{ ...passed, kind: 'regression', expects: 'abcdef12-power' }]]),
  ).toEqual([]);
});
