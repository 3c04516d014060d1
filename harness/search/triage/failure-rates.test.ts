import { expect, test } from 'vitest';
import { seededRng } from '#foundation';
import { failsAlike, failsMoreOften, type Pair, ratesText } from './failure-rates.ts';

function comparedRates(pairs: readonly Pair[]): 'more-often' | 'alike' | null {
  if (failsMoreOften(pairs)) return 'more-often';
  return failsAlike(pairs) ? 'alike' : null;
}

/** Each word has the steps at which the program and its baseline fail, and `-` for a pass. */
function pairsOf(words: string): readonly Pair[] {
  const onset = (step = '-'): Pair['now'] => (step === '-' ? null : { step: Number(step), operations: 0 });
  return words.split(' ').map(([now, baseline]) => ({ now: onset(now), baseline: onset(baseline) }));
}

test.each([
  ['1- 1- 1- 1- 1-', 'more-often'],
  ['1- 1- 1- 1-', null],
  ['12 12 12 12 12 12 12 12', 'more-often'],
  ['1- -- -- 1- -- -- 1- -- 1- 1- -- -- -- 1- 1- -- 1-', 'more-often'],
  ['1- -- -- 1- -- -- 1- -- 1- 1- -- -- -- 1- 1- --', null],
  ['13 24 15', null],
  ['11', null],
  ['1- 11 1- 11', null],
  ['11 22', 'alike'],
  ['-1 -- -2', 'alike'],
  ['1- -1 21 12 33', 'alike'],
])('the runs %s: %s', (words, answer) => {
  expect(comparedRates(pairsOf(words))).toBe(answer);
});

test('a failure without a fault is new if the baseline needs many more operations for it', () => {
  const after = (now: number, baseline: number): readonly Pair[] =>
    Array.from({ length: 10 }, () => ({
      now: { step: 0, operations: now },
      baseline: { step: 0, operations: baseline },
    }));
  expect([comparedRates(after(5, 300)), comparedRates(after(200, 300))]).toEqual(['more-often', 'alike']);
});

test('a crash in 1 start of 2 rarely passes for one in 20, and equal rates are rarely new, also if both fail in most runs', () => {
  const rng = seededRng(1);
  const answers = (now: number, baseline: number): readonly unknown[] =>
    Array.from({ length: 300 }, () => {
      const onset = (chance: number): Pair['now'] => {
        for (let step = 1; step <= 30; step++) if (rng.fraction() < chance) return { step, operations: 0 };
        return null;
      };
      const pairs: Pair[] = [];
      while (pairs.length < 32 && comparedRates(pairs) === null)
        pairs.push({ now: onset(now), baseline: onset(baseline) });
      return comparedRates(pairs);
    });
  expect(answers(1 / 2, 1 / 20).filter((answer) => answer === 'alike').length).toBeLessThan(20);
  expect(answers(1 / 20, 1 / 20).filter((answer) => answer !== 'alike').length).toBeLessThan(20);
});

test.each([0.1, 0.5, 0.9])(
  'programs that both fail at the rate %d differ in less than 1 of 100 series, at any length',
  (rate) => {
    const rng = seededRng(2);
    const onset = (): Pair['now'] => (rng.fraction() < rate ? { step: rng.int(1, 8), operations: 0 } : null);
    const everDiffers = (): boolean => {
      const pairs: Pair[] = [];
      while (pairs.length < 48 && !failsMoreOften(pairs)) pairs.push({ now: onset(), baseline: onset() });
      return failsMoreOften(pairs);
    };
    expect(Array.from({ length: 2000 }, everDiffers).filter(Boolean).length).toBeLessThan(20);
  },
);

test('the counts say why equal numbers of failures are not alike', () => {
  expect(ratesText(pairsOf('12 12 11'))).toBe(
    'fails 3 of 3 runs, and 3 of 3 on the baseline, which needs more steps in 2 of them',
  );
});
