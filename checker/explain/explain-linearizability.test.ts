import { expect, test } from 'vitest';
import { tableOfOps } from '../history/table-rows.ts';
import { checkLinearizability } from '../linearizability/check-linearizability.ts';
import { registerModel } from '../models/register.ts';
import { historyOf } from '../testing/history-of.ts';
import { explainLinearizability } from './explain-linearizability.ts';

test('an explanation that has no time does not blame a correct read', () => {
  const writes = Array.from({ length: 60 }, (_, value) => `1 invoke write ${value}\n1 ok write ${value}\n`);
  const table = tableOfOps(historyOf(`${writes.join('')}2 invoke read\n3 invoke read\n2 ok read 58\n3 ok read 59`));
  const model = { ...registerModel };
  const blamed = checkLinearizability(table, model).violations.map((violation) => {
    const { operations, culprit } = explainLinearizability(table, model, violation, { now: () => 0, timeLimitMs: -1 });
    return operations[culprit]?.label;
  });
  expect(blamed).toEqual(['read 58']);
});
