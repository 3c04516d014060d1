import { expect, test } from 'vitest';
import { checkHistory } from '../check-history.ts';
import { tableOfTransactions } from '../transactions/table-of-transactions.ts';
import { isolatedStoreHistory } from './isolated-store.ts';

const load = { seed: 1, count: 300, clients: 6, keys: 6, blindShare: 0.2, unknownShare: 0.02 };

test.each([
  ['serializable', 'strong-session-serializable', 'rw-register'],
  ['snapshot-isolation', 'serializable', 'rw-register'],
  ['prefix', 'update-atomic', 'rw-register'],
  ['parallel-snapshot-isolation', 'snapshot-isolation', 'list-append'],
  ['causal', 'update-atomic', 'rw-register'],
  ['causal', 'update-atomic', 'list-append'],
  ['update-atomic', 'causal', 'rw-register'],
  ['read-atomic', 'causal', 'rw-register'],
] as const)('a stale store satisfies %s, but not %s', (level, other, workload) => {
  const table = tableOfTransactions(isolatedStoreHistory({ ...load, workload, level, staleness: 10 }));
  expect([level, other].map((consistency) => checkHistory(table, { consistency }).kind)).toEqual(['valid', 'invalid']);
});

test.each([
  ['serializable', 'strict-serializable'],
  ['snapshot-isolation', 'strong-snapshot-isolation'],
] as const)('a fresh store of lists with %s satisfies %s, and retires keys', (level, consistency) => {
  const rows = isolatedStoreHistory({ ...load, workload: 'list-append', level, staleness: 0 });
  expect(checkHistory(tableOfTransactions(rows), { consistency }).kind).toBe('valid');
  expect(rows).toHaveLength(load.count);
  expect(new Set(rows.flatMap(({ value }) => value.map(([, key]) => key))).size).toBeGreaterThan(load.keys);
});
