import { expect, test } from 'vitest';
import type { Op } from '#checker';
import { onsetOf } from './onset.ts';

type Step = Parameters<typeof onsetOf>[1][number];

/** The step with this index lasts for that second. */
function step(index: number, kind: string, outcome: 'effective' | 'idle', isLastTry = false): Step {
  const window = { outcome, injectedNs: index * 1e9, endNs: (index + 1) * 1e9 };
  const isIdle = kind === 'crash' && outcome === 'idle';
  return { index, fault: { kind }, window, isIdle, isLastTry, effectMs: index * 1000 } as Step;
}

const power = step(0, 'power', 'effective');
const lostWrite = { family: 'data', atMs: 9000 } as const;

test('the last try of an action that a build lacks does not make its failure later', () => {
  const ops = [0.5e9, 1.5e9].map((timeNs) => ({ type: 'invoke', process: 0, timeNs }) as Op);
  expect(onsetOf(lostWrite, [power, step(1, 'action', 'idle', true)], ops)).toEqual({ step: 1, operations: 1 });
});

test('a step that has missed counts before wrong data, but not before a crash', () => {
  const steps = [power, step(1, 'crash', 'idle')];
  expect(onsetOf(lostWrite, steps, []).step).toBe(2);
  expect(onsetOf({ ...lostWrite, family: 'report' }, steps, []).step).toBe(1);
});
