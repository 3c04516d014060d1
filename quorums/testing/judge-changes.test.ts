import { expect, test } from 'vitest';
import * as quorums from '../internal.ts';
import { allSettings } from './all-settings.ts';
import { judgeChanges } from './judge-changes.ts';
import { type Pair, pairsOfSizes, pairsOfWeights, randomPairs } from './judged-pairs.ts';
import { type JudgedRules, losingRun } from './losing-run.ts';

const sizes = (text: string): quorums.QuorumSystem => ({ kind: 'cardinality', ...quorums.parseSetting(text) });
const every = (step: number, pairs: readonly Pair[]): readonly Pair[] => pairs.filter((_, place) => place % step === 0);

test('the judge convicts exactly the unsafe sizes of two and three nodes', () => {
  for (const setting of [2, 3].flatMap(allSettings)) {
    const { nodes: count, phase1, classic, fast } = setting;
    const isSafe = phase1 + classic > count && phase1 + 2 * (fast ?? count) > 2 * count;
    const passes = (rules: JudgedRules): boolean => losingRun([{ kind: 'cardinality', ...setting }], rules) === null;
    expect([
      setting,
      passes({ rounds: 'owned', picks: 'threshold' }),
      passes({ rounds: 'elected', picks: 'most-votes' }),
    ]).toEqual([setting, isSafe, isSafe && 2 * phase1 > count]);
  }
});

test('the judge tells the run in which an old threshold overwrites a value', () => {
  expect(losingRun(['5/3/3/5', '5/3/3/4'].map(sizes), { rounds: 'owned', picks: 'threshold' })).toEqual([
    'round 1: a leader with setting 0 hears n3 n4 n5 and proposes any; votes -xxxx; declared x',
    'round 2: a leader with setting 0 hears n1 n4 n5 and proposes y; votes --yyy; declared x and y',
  ]);
});

test('safe steps lose a write without the wait between them', () => {
  const steps = ['3/3/1', '3/3/2', '3/2/2'].map(sizes);
  const passes = (waits: boolean): boolean => losingRun(steps, { rounds: 'owned', picks: 'threshold', waits }) === null;
  expect([passes(true), passes(false)]).toEqual([true, false]);
});

test('the judge convicts a calculation that assumes one way to pick', () => {
  const assuming = (picks: quorums.Picks): ReturnType<typeof judgeChanges> =>
    judgeChanges(every(5, pairsOfSizes([3])), {
      examineSideBySide: (today, candidate, model) => quorums.examineSideBySide(today, candidate, { ...model, picks }),
      changeSteps: (today, candidate, model) => quorums.changeSteps(today, candidate, { ...model, picks }),
      pickNeededBy: () => null,
    });
  const { calledSafe, wrongSequences } = assuming('most-votes');
  expect([calledSafe, wrongSequences, assuming('threshold').calledUnsafe].map(({ length }) => length)).not.toContain(0);
});

test.each<[string, () => readonly Pair[]]>([
  ['sizes', () => every(3, pairsOfSizes([3]))],
  ['members', () => every(7, pairsOfSizes([2, 3]))],
  ['weights', () => every(97, pairsOfWeights([1, 2]))],
  ['other kinds', () => randomPairs(12, 3, 1)],
])('the calculation agrees with the judge on some %s', (_, pairs) => {
  const score = judgeChanges(pairs());
  expect(score).toMatchObject({ calledSafe: [], calledUnsafe: [], wrongSequences: [] });
  expect([score.safeVerdicts, score.verdicts - score.safeVerdicts, score.sequences]).not.toContain(0);
});

const nodes = ['n1', 'n2', 'n3'];

test.each<[string, Pair]>([
  [
    'a rival vote that a leader without a threshold never hears',
    [sizes('2/2/2'), { kind: 'weighted', nodes, weights: [2, 2, 1], phase1: 4, classic: 4, fast: 4 }],
  ],
  [
    'listed quorums in which the most votes can be those of the rival',
    [
      { kind: 'explicit', nodes, phase1: [['n1']], classic: [['n1']], fast: [['n1']] },
      { kind: 'weighted', nodes, weights: [1, 0, 0], phase1: 1, classic: 1, fast: null },
    ],
  ],
])('the calculation agrees with the judge on %s', (_, pair) => {
  expect(judgeChanges([pair])).toMatchObject({ verdicts: 6, calledSafe: [], calledUnsafe: [], wrongSequences: [] });
});
