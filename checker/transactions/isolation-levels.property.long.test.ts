import { describe, expect, test } from 'vitest';
import { explanationMistake, historyText, legalLevels, verdictMistake, verdictOf } from '../testing/isolation-laws.ts';
import { definedLevels } from '../testing/legal-by-definition.ts';
import { randomNumbers } from '../testing/random-numbers.ts';
import { tinyTransactions, withBystanders } from '../testing/tiny-transactions.ts';

const samples = Array.from({ length: 800 }, (_, seed) => {
  const history = tinyTransactions(seed);
  return { history, legal: legalLevels(history), text: `seed ${seed}, ${historyText(history)}` };
});

/** Each level of a chain is the next stronger one after the level before it. */
const chains = [
  ['monotonic-atomic-view', 'read-atomic', 'causal', 'prefix', 'snapshot-isolation', 'serializable'],
  ['read-atomic', 'update-atomic', 'parallel-snapshot-isolation', 'snapshot-isolation'],
  ['causal', 'parallel-snapshot-isolation'],
  ['strong-session-snapshot-isolation', 'strong-session-serializable'],
];
const timedChains = [
  ['read-committed', 'monotonic-atomic-view'],
  ['read-committed', 'strong-session-read-committed', 'strong-read-committed'],
  ['snapshot-isolation', 'strong-session-snapshot-isolation', 'strong-snapshot-isolation', 'strict-serializable'],
  ['serializable', 'strong-session-serializable', 'strict-serializable'],
];

describe.each([
  ['rw-register', true],
  ['rw-register', false],
  ['list-append', true],
  ['list-append', false],
])('%s, real time: %s', (model, hasRealTime) => {
  const drawn = samples.filter(({ history }) => history.model === model && history.hasRealTime === hasRealTime);
  const levels = definedLevels(hasRealTime);
  /** The histories that break `level`. Those that keep the most other levels come first, because they are the hardest to notice. */
  const breaking = (level: string): typeof drawn =>
    drawn.filter(({ legal }) => !legal.includes(level)).sort((a, b) => b.legal.length - a.legal.length);

  test('the histories separate each level from its neighbours', () => {
    for (const chain of hasRealTime ? [...chains, ...timedChains] : chains)
      for (const [at, level] of chain.slice(1).entries()) {
        const between = breaking(level).filter(({ legal }) => legal.includes(chain[at] ?? ''));
        expect.soft(between.length, `${chain[at]}, but not ${level}`).toBeGreaterThanOrEqual(3);
      }
  });

  test.each(levels)('%s: the verdict and the levels that it rules out agree with brute force', (level) => {
    // To save time, a level gets its hardest violations, half of the anomalies that it allows, and a sixth of the rest.
    const share = drawn.filter(
      ({ legal }, at) =>
        (at + levels.indexOf(level)) % (legal.includes(level) && legal.length < levels.length ? 2 : 6) === 0,
    );
    for (const { history, legal, text } of new Set([...breaking(level).slice(0, 25), ...share]))
      expect(verdictMistake(history, level, legal), text).toBeNull();
  });

  test('more transactions never make an anomaly valid', () => {
    const random = randomNumbers(1);
    for (const level of levels)
      for (const [at, { history, text }] of breaking(level).slice(0, 5).entries()) {
        const isLarge = at === 0 && ['snapshot-isolation', 'serializable'].includes(level);
        const count = (isLarge ? 2_101 : 1) + random(40);
        const { kind } = verdictOf(withBystanders(history, count, random), level);
        expect(kind, `${level}, ${count} more, ${text}`).not.toBe('valid');
      }
  });

  test('the transactions of an explanation are illegal by themselves', () => {
    for (const level of levels)
      for (const { history, text } of breaking(level).filter((_, at) => at < 3 || at % 32 === 0))
        expect(explanationMistake(history, level), `${level}, ${text}`).toBeNull();
  });
});
