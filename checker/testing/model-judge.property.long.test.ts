import { describe, expect, test } from 'vitest';
import { checkHistory } from '../check-history.ts';
import { historyModels } from '../known-models.ts';
import type { Verdict } from '../verdict.ts';
import { type Call, eventsOfCalls, hasLegalOrder, paddedCalls, randomCalls } from './model-judge.ts';
import { objectJudges } from './object-judges.ts';
import { ruleJudges } from './rule-judges.ts';
import { streamJudges } from './stream-judges.ts';

const firstSeed = Number(process.env['TEST_SEED'] ?? 1);
const historyCount = 150;
const judges = { ...objectJudges, ...ruleJudges, ...streamJudges };

test('every model has a judge; those of transactions are elsewhere', () => {
  expect(historyModels.filter((model) => !(model in judges))).toEqual(['list-append', 'rw-register']);
});

describe.each(Object.entries(judges))('%s', (model, judge) => {
  const check = (calls: readonly Call[]): Verdict => checkHistory(eventsOfCalls(calls), { model });
  const histories = Array.from({ length: historyCount }, (_, place) => {
    const calls = randomCalls(judge, firstSeed + place);
    const hasOrder = hasLegalOrder(judge, calls);
    const label = `TEST_SEED=${firstSeed + place}: ${JSON.stringify(calls.map(Object.values))}`;
    const isCorrect = hasOrder && judge.presumes?.(calls) !== false;
    return { calls, isCorrect, isAllowed: judge.allows?.(calls) ?? hasOrder, label };
  }).filter(({ calls }) => calls.some(({ type }) => type === 'ok'));

  test('is invalid exactly if brute force says so, and never for a correct object', () => {
    const counts = { valid: 0, invalid: 0, unknown: 0 };
    for (const { calls, isCorrect, isAllowed, label } of histories) {
      const verdict = check(calls);
      const { kind } = verdict;
      counts[kind] += 1;
      expect(kind !== 'invalid', label).toBe(isAllowed);
      if (isCorrect) expect(kind, label).not.toBe('invalid');
      if (model in objectJudges && verdict.kind === 'unknown')
        expect(verdict.reasons[0], label).toMatch(/^No (read succeeded|operation ended in ok)/);
    }
    expect(Math.min(counts.valid, counts.invalid), JSON.stringify(counts)).toBeGreaterThan(historyCount / 50);
  });

  test('an anomaly stays invalid among any number of operations with fresh values', () => {
    const anomalies = histories.filter(({ isAllowed }) => !isAllowed).slice(0, 5);
    for (const [place, { calls, label }] of anomalies.entries())
      expect(check(paddedCalls(judge, calls, place === 0 ? 1100 : place)).kind, label).toBe('invalid');
    // The law would be empty if the padding were an anomaly itself.
    for (const { calls, label } of histories.filter(({ isCorrect }) => isCorrect).slice(0, 5))
      expect(check(paddedCalls(judge, calls, 5)).kind, label).not.toBe('invalid');
  });
});
