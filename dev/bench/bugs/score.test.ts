import { expect, test } from 'vitest';
import { bugCases } from './bug-cases.ts';
import { renewedScore, type ScoredHunt, scoreLosses } from './score.ts';
import { readScore } from './score-file.ts';

const bug: ScoredHunt = { name: 'a', group: 'plain', hasBug: true, verdict: 'invalid', runs: 4 };

test.each([
  [true, 'invalid', 'invalid', []],
  [true, 'invalid', 'valid', ['Lost bug']],
  [true, 'invalid', 'unknown', ['Lost bug']],
  [true, 'valid', 'valid', []],
  [true, 'valid', 'invalid', []],
  [false, 'valid', 'valid', []],
  [false, 'valid', 'unknown', ['Lost pass']],
  [false, 'unknown', 'valid', []],
  [false, 'valid', 'invalid', ['False alarm']],
  [false, 'invalid', 'invalid', ['False alarm']],
] as const)('with hasBug %s, a change from %s to %s gives %j', (hasBug, before, verdict, labels) => {
  const losses = scoreLosses({ a: { verdict: before, runs: 4 } }, [{ ...bug, hasBug, verdict }]);
  expect(losses.map((loss) => loss.split(':')[0])).toEqual(labels);
});

test('the runs count as the sum of a group, and another group cannot make up for them', () => {
  const [other, service] = [
    { ...bug, name: 'b' },
    { ...bug, name: 'c', group: 'services' },
  ] as const;
  const score = renewedScore({}, [bug, other, { ...service, runs: 20 }]);
  expect(scoreLosses(score, [{ ...bug, runs: 11 }, other, service])).toEqual([]);
  expect(scoreLosses(score, [{ ...bug, runs: 12 }, other, service])).toEqual([
    'More runs: the bugs of the group plain took 16 runs, and 8 in the score.',
  ]);
});

test('the runs of a bug that was missed before do not count', () => {
  expect(scoreLosses({ a: { verdict: 'unknown', runs: 1 } }, [{ ...bug, runs: 20 }])).toEqual([]);
});

test('a case without a row fails', () => {
  expect(scoreLosses({}, [bug])).toEqual(['No score: case a has no row.']);
});

test('a renewal replaces only the rows of its hunts', () => {
  const old = { verdict: 'valid', runs: 9 } as const;
  expect(renewedScore({ a: old, b: old }, [bug])).toEqual({ a: { verdict: 'invalid', runs: 4 }, b: old });
});

test('each row of the committed score has a case', () => {
  expect(bugCases().map(({ name }) => name)).toEqual(expect.arrayContaining(Object.keys(readScore())));
});
