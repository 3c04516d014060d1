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
