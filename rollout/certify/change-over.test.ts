import { expect, test } from 'vitest';
import {
  examineQuorums,
  parseQuorumSystem,
  passThrough,
  type QuorumSystem,
  safeSettings,
  safetySideBySide,
} from '#quorums';
import { type Change, changeObjection, changeOf } from './change-over.ts';
import { sizes } from './testing/sizes.ts';

const rolling = { method: 'rolling-restart', isTodayAssumed: false } as const;

test.each([
  ['5/3/3', '5/4/2', '5/4/3'],
  ['5/4/2', '5/3/3', '5/4/3'],
  ['5/3/3/4', '5/5/1/3', '5/5/3/4'],
])('a rolling restart from %s to %s is ruled out, and has to pass through %s', (today, candidate, between) => {
  expect(changeObjection(changeOf(sizes(today), sizes(candidate), rolling))).toEqual({
    verdict: 'invalid',
    reason: expect.stringContaining(`pass through ${between} `),
  });
});

test.each<[string, Pick<Change, 'method' | 'isTodayAssumed'>, string | undefined]>([
  ['5/4/3', rolling, undefined],
  ['5/3/3', { ...rolling, method: 'unknown' }, 'invalid'],
  ['5/3/3', { ...rolling, method: 'members' }, 'invalid'],
  ['5/3/3', { ...rolling, method: 'log' }, undefined],
  ['5/3/3', { ...rolling, isTodayAssumed: true }, undefined],
])('the change from %s to 5/4/2 with %o has the objection %s', (today, how, verdict) => {
  expect(changeObjection(changeOf(sizes(today), sizes('5/4/2'), how))?.verdict).toBe(verdict);
});

test('a system that changes its members one by one hears of no rolling restart', () => {
  const change = changeOf(sizes('3/2/2'), sizes('5/3/3'), { ...rolling, method: 'members' });
  expect(changeObjection(change)?.reason).toMatch(
    /^changing these members at once can lose writes.* To be safe, change one member at a time$/,
  );
});

test('any two safe settings of six nodes have sizes between them', () => {
  const settings = safeSettings(6).map((setting): QuorumSystem => ({ kind: 'cardinality', ...setting }));
  const few = settings.filter((_, place) => place % 3 === 0);
  expect(new Set(few.flatMap((today) => few.map((next) => passThrough(today, next)?.kind)))).toEqual(
    new Set(['cardinality']),
  );
});

const weighted = (phase1: number, classic: number): QuorumSystem =>
  parseQuorumSystem({ system: 'weighted', weights: { n1: 2, n2: 1, n3: 1, n4: 1 }, phase1, classic });

test.each<[QuorumSystem, QuorumSystem, string]>([
  [weighted(3, 3), weighted(4, 2), 'weighted'],
  [sizes('6/4/4'), { kind: 'grid', rows: 2, columns: 3, fastColumns: null }, 'explicit'],
])('quorum files get a file to pass through, %#', (today, candidate, kind) => {
  const { sideBySide, passThrough: found } = changeOf(today, candidate, rolling);
  const between = parseQuorumSystem(found?.system);
  expect([sideBySide, found?.name, between.kind]).toEqual(['unsafe', 'pass-through.json', kind]);
  expect([
    examineQuorums(between).safety,
    safetySideBySide(today, between),
    safetySideBySide(between, candidate),
  ]).toEqual(['safe', 'safe', 'safe']);
});

test('a change that only elections make unsafe is marked, unless the model decides it', () => {
  const answers = ([{}, { rounds: 'owned' }, { rounds: 'elected' }] as const)
    .map((model) => changeOf(sizes('3/2/3'), sizes('5/3/4'), { ...rolling, model }))
    .map((change) => [change.isNotForRaft, changeObjection(change)?.verdict]);
  expect(answers).toEqual([
    [true, undefined],
    [false, undefined],
    [false, 'invalid'],
  ]);
});
