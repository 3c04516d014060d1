import { expect, test } from 'vitest';
import { TableBuilder } from '#checker';
import { judgeClients } from './judge-clients.ts';

/** Operations of successive clients, with their results. */
function seen(
  transactions: readonly (readonly [asked: unknown, answered: unknown])[],
): Parameters<typeof judgeClients>[0] {
  const table = new TableBuilder({ refusesForeignAnswers: false });
  for (const [process, [asked, answered]] of transactions.entries()) {
    table.invoke({ process, f: 'txn', key: null, value: asked, timeNs: process * 10, node: 'n1' });
    table.complete({ process, type: 'ok', value: answered, timeNs: process * 10 + 5 });
  }
  return { registers: new TableBuilder().build(), transactions: table.build() };
}

const append = [['append', 'l1', 20]];
const read = [['r', 'l1', null]];

test('transactions that fit into one order are accepted', () => {
  expect(
    judgeClients(
      seen([
        [append, append],
        [read, [['r', 'l1', [20]]]],
      ]),
    ),
  ).toBeNull();
});

test('a lost append is reported, with the list and the operations', () => {
  const objection = judgeClients(
    seen([
      [append, append],
      [read, [['r', 'l1', []]]],
    ]),
  );
  expect(objection).toMatchObject({
    judge: 'transactions',
    message: expect.stringMatching(
      /^Stale read on n1: a transaction missed the append of 20 to l1, .* transactions show .*\bl1\b/s,
    ),
  });
});

test.each([
  ['of somebody else', append],
  ['of a register', 7],
])('the answer %s is reported as a violation too', (_, answer) => {
  const objection = judgeClients(
    seen([
      [append, append],
      [read, answer],
    ]),
  );
  expect(objection).toMatchObject({
    judge: 'transactions',
    message: expect.stringMatching(/^an answer does not match its request/),
  });
});
