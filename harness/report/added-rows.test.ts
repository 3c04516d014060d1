import { expect, test } from 'vitest';
import type { AddedFacts } from '#harness/judge';
import { addedTable } from './added-rows.ts';

function pauses(count: number): readonly AddedFacts[] {
  return Array.from({ length: count }, (_, at) => {
    const targets = at % 2 === 0 ? 'n2' : 'n3';
    const times = { injectedMs: 1000 * at, endMs: 1000 * at + 10 + at };
    return { purpose: 'recovery', kind: 'pause', name: 'pause', text: `pause ${targets}`, targets, ...times };
  });
}

test('each of a few added faults has a row, and many are grouped', () => {
  expect(addedTable([])).toBeNull();
  expect(addedTable(pauses(3))?.rows).toHaveLength(4);
  expect(addedTable(pauses(20))?.rows.slice(1)).toEqual([
    ['0.00', '18.03', 10, 28, 'pause n2', 'to test recovery'],
    ['1.00', '19.03', 10, 29, 'pause n3', 'to test recovery'],
  ]);
});
