import { expect, test } from 'vitest';
import { checkHistory } from './check-history.ts';
import { tableOfTransactions } from './transactions/table-of-transactions.ts';

const table = tableOfTransactions([
  {
    process: 0,
    type: 'ok',
    value: [
      ['w', 'y', 1],
      ['w', 'x', 7],
    ],
  },
  { process: 1, type: 'fail', value: [['w', 'x', 5]] },
  {
    process: 2,
    type: 'ok',
    value: [
      ['r', 'y', 1],
      ['r', 'x', 5],
    ],
  },
]);

test('a read of a value that was never written gets a hint about --initial', () => {
  const hint = `5 was read from x, but never written. If it is the initial value, add --initial '{"x":5}'.`;
  expect(checkHistory(table, { model: 'multi-register' })).toMatchObject({
    kind: 'invalid',
    evidence: expect.arrayContaining([hint]),
  });
  const reported = checkHistory(table, { model: 'multi-register', initial: { x: 5 } });
  expect(reported).toMatchObject({ kind: 'invalid', evidence: expect.not.arrayContaining([hint]) });
});

test('there is no hint if every value was written', () => {
  const stale = tableOfTransactions([
    { process: 0, type: 'ok', value: [['w', 'x', 5]] },
    { process: 0, type: 'ok', value: [['w', 'x', 6]] },
    { process: 1, type: 'ok', value: [['r', 'x', 5]] },
  ]);
  const { evidence = [], kind } = { evidence: undefined, ...checkHistory(stale, { model: 'multi-register' }) };
  expect([kind, evidence.join(' ')]).toEqual(['invalid', expect.not.stringContaining('never written')]);
});
