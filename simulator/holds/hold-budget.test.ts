import { expect, test } from 'vitest';
import { seededRng } from '#foundation';
import { MS } from '../linux.ts';
import { HoldBudget } from './hold-budget.ts';

test.each([5, 120, 5000])(
  'overlapping holds of up to %i ms take half of the time, also after a long rest',
  (mostMs) => {
    const [budget, rng] = [new HoldBudget(), seededRng(1)];
    let [heldNs, untilNs] = [0, 0];
    for (let nowNs = 60_000 * MS; nowNs < 70_000 * MS; nowNs += MS) {
      const isRare = rng.fraction() < 0.5;
      if (!budget.allows(nowNs, isRare)) continue;
      const endNs = nowNs + budget.take(rng.int(1, mostMs) * MS, isRare);
      heldNs += Math.max(0, endNs - Math.max(nowNs, untilNs));
      untilNs = Math.max(untilNs, endNs);
    }
    expect(heldNs / MS).toBeGreaterThan(2500);
    expect(heldNs / MS).toBeLessThanOrEqual(5400);
  },
);

test('common sites leave time for a rare one', () => {
  const budget = new HoldBudget();
  let nowNs = 0;
  while (nowNs < 10_000 * MS && budget.allows(nowNs, false)) nowNs += budget.take(MS, false);
  expect([budget.allows(nowNs, false), budget.allows(nowNs, true)]).toEqual([false, true]);
  expect(budget.take(50 * MS, true)).toBe(50 * MS);
});
