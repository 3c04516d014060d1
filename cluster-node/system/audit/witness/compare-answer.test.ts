import { expect, test } from 'vitest';
import type { Op } from '#checker';
import type { AsTransaction } from '../../data-types.ts';
import { isAnswerOf } from './compare-answer.ts';

test('the answer of a workload without rules in the witness is derived as its data type declares', () => {
  const declared: AsTransaction = { micros: () => [], answer: (results) => results.join('+') };
  const invoke: Op = { index: 0, timeNs: 0, process: 0, type: 'invoke', f: 'both', key: 'pair0', value: null };
  const outcome = {
    kind: 'ok',
    value: [
      ['r', 'pair0/a', 1],
      ['r', 'pair0/b', 2],
    ],
  } as const;
  const recorded = (value: string): boolean =>
    isAnswerOf({ place: 0, invoke, end: { ...invoke, type: 'ok', value }, declared }, outcome);
  expect([recorded('1+2'), recorded('2+2')]).toEqual([true, false]);
});
