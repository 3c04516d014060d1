import { describe, expect, test } from 'vitest';
import type { Op } from '../history/op.ts';
import { tableOfOps } from '../history/table-rows.ts';
import { attemptOf } from '../linearizability/attempt-of.ts';
import { checkLinearizability } from '../linearizability/check-linearizability.ts';
import { objectShapes } from '../testing/object-shapes.ts';
import { randomNumbers } from '../testing/random-numbers.ts';
import { randomObjectHistory } from '../testing/random-object-history.ts';
import { explainLinearizability, type LinearizabilityExplanation } from './explain-linearizability.ts';
import { minimalHistory } from './minimal-history.ts';
import { partialOrders } from './partial-orders.ts';
import { readBack } from './testing/read-back.ts';

const unhurried = { now: () => 0 };

describe.each(Object.entries(objectShapes))('%s', (_name, shape) => {
  const explanations: (readonly [seed: number, explanation: LinearizabilityExplanation])[] = [];
  for (let seed = 1; seed <= 60; seed++) {
    const random = randomNumbers(seed);
    const extent = { clients: 3, operations: 12, crashPercent: 8, wrongPercent: 8, swapPercent: 8 };
    const ops: readonly Op[] = randomObjectHistory(shape, extent, random);
    const table = tableOfOps(ops);
    const { violations } = checkLinearizability(table, shape.model, unhurried);
    for (const violation of violations) {
      explanations.push([seed, explainLinearizability(table, shape.model, violation, unhurried)]);
    }
  }

  test('every minimal sub-history is still a violation when re-read', () => {
    expect(explanations.length).toBeGreaterThan(3);
    for (const [seed, { operations }] of explanations) {
      const again = checkLinearizability(readBack(minimalHistory(operations)), shape.model, unhurried);
      expect(again.kind, `seed ${seed}`).toBe('invalid');
    }
  });

  test('is proven to be the cause, and shown with the origin of each value', () => {
    for (const [seed, { proof, isClosed, operations }] of explanations) {
      expect([proof, isClosed, operations.length <= 12], `seed ${seed}`).toEqual(['core', true, true]);
    }
  });

  test('is shown with legal orders, in which the offending operation fails at every position real time allows', () => {
    for (const [seed, { orders, operations }] of explanations) {
      const [first] = orders;
      expect(first, `seed ${seed}`).toBeDefined();
      for (const { steps, misfit, trials } of orders) {
        expect(trials.length).toBeGreaterThan(0);
        expect(steps.map(({ operation }) => operation)).not.toContain(misfit);
        expect(operations[misfit]?.completeIndex).not.toBeNull();
        for (const [place, { before }] of steps.entries()) expect(before).toBe(steps[place - 1]?.after ?? before);
      }
    }
  });

  test('calls an operation illegal exactly where the model refuses it in the state that is shown', () => {
    const { model } = shape;
    let trialCount = 0;
    for (let seed = 1; seed <= 100; seed++) {
      const extent = { clients: 4, operations: 7, crashPercent: 8, wrongPercent: 25, swapPercent: 8 };
      const table = tableOfOps(randomObjectHistory(shape, extent, randomNumbers(seed)));
      const rows = [...table.type.keys()].filter((row) => attemptOf(table, row).type !== 'fail');
      const after = (places: readonly number[]): object | null =>
        places.reduce<object | null>((state, place) => {
          const { input, output } = model.parse(attemptOf(table, rows[place] ?? -1));
          return state && model.step(state, input, output);
        }, model.initial);
      for (const { steps, misfit, trials } of partialOrders(table, rows, model, true)) {
        const order = steps.map(({ operation }) => operation);
        for (const { afterSteps, state, spoiledStep } of trials) {
          const tried = order.toSpliced(afterSteps, 0, misfit);
          const refused = spoiledStep === undefined ? afterSteps : spoiledStep + 1;
          expect(model.key(after(order.slice(0, afterSteps)) ?? {}), `seed ${seed}`).toBe(state);
          expect(after(tried.slice(0, refused)), `seed ${seed}`).not.toBeNull();
          expect(after(tried.slice(0, refused + 1)), `seed ${seed}`).toBeNull();
          trialCount += 1;
        }
      }
    }
    expect(trialCount).toBeGreaterThan(10);
  });
});
