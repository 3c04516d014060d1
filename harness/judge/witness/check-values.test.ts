import { expect, test } from 'vitest';
import type { Op } from '#checker';
import type { RunPlan } from '#harness/plan';
import { checkValues } from './check-values.ts';

const plan = { workload: 'register', register: { keysInUse: 2, values: 'unique' }, append: {} } as RunPlan;
const reads = Array.from(
  { length: 100 },
  (_, index): Op => ({ index, process: 0, type: 'invoke', f: 'read', key: 'r0', value: null, timeNs: 0 }),
);

test('clients must use the planned number of keys, unless the plan lists their operations', () => {
  expect(checkValues(reads, plan)).toEqual(['clients should have used 2 keys at a time, but the history has only 1']);
  expect(checkValues(reads, { ...plan, operations: [] })).toEqual([]);
});

test('a value may be written twice only as the rewrite of a key that was read', () => {
  const op = (type: Op['type'], f: string): Op => ({ index: 0, process: 0, type, f, key: 'r0', value: 1, timeNs: 0 });
  const [write, read] = [op('invoke', 'write'), op('ok', 'read')];
  const counts = [
    checkValues([write, read, write], plan),
    checkValues([write, write], plan, true),
    checkValues([write, read, write], plan, true),
  ];
  expect(counts.map(({ length }) => length)).toEqual([1, 1, 0]);
});
