import { expect, test } from 'vitest';
import { tableOfOps } from '../history/table-rows.ts';
import { registerModel } from '../models/register.ts';
import { historyOf } from '../testing/history-of.ts';
import { withOrigins } from './with-origins.ts';

test('a cas that keeps the value is not its origin', () => {
  const table = tableOfOps(
    historyOf(`2 invoke cas [1,1]
      2 ok cas [1,1]
      3 invoke read
      3 ok read 1`),
  );
  const context = { table, part: Int32Array.of(0, 1), model: registerModel, now: () => 0 };
  expect(withOrigins([1], 1, context)).toEqual({ rows: [1], isClosed: true });
});
