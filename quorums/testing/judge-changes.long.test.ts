import { expect, test } from 'vitest';
import { judgeChanges } from './judge-changes.ts';
import { type Pair, pairsOfSizes, pairsOfWeights, randomPairs } from './judged-pairs.ts';

test.each<[string, () => readonly Pair[]]>([
  ['sizes of three to five nodes', () => pairsOfSizes([3, 4, 5]).filter((_, place) => place % 53 === 0)],
  ['weights, also of 0', () => pairsOfWeights([0, 1, 3]).filter((_, place) => place % 401 === 0)],
  ['grids, lists, zones and groups', () => randomPairs(100, 4, 2)],
])(
  'the calculation agrees with the judge on a sample of %s',
  (_, pairs) => {
    const score = judgeChanges(pairs());
    expect(score).toMatchObject({ calledSafe: [], calledUnsafe: [], wrongSequences: [] });
    expect([score.safeVerdicts, score.verdicts - score.safeVerdicts, score.sequences]).not.toContain(0);
  },
  180_000,
);
