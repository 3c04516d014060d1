import { expect, test } from 'vitest';
import { tableOfOps } from '../history/table-rows.ts';
import { checkLinearizability } from '../linearizability/check-linearizability.ts';
import { historyOf } from '../testing/history-of.ts';
import { explainLinearizability, type LinearizabilityExplanation } from './explain-linearizability.ts';
import { explanationSentences } from './explanation-sentences.ts';
import { headline } from './headline.ts';
import { timelineSvg } from './timeline-svg.ts';
import { violationPage } from './violation-page.ts';

function explained(model: string, text: string): LinearizabilityExplanation {
  const table = tableOfOps(historyOf(text));
  const [violation] = checkLinearizability(table, model).violations;
  if (violation === undefined) throw new Error('the history is legal');
  return explainLinearizability(table, model, violation);
}

const staleRead = explained(
  'register',
  `1 invoke write 1
   1 ok write 1
   2 invoke write 2
   3 invoke write 9
   2 ok write 2
   4 invoke read
   4 ok read 2
   5 invoke read
   5 ok read 1`,
);

test('a stale read is shown with only the write it missed and the origin of its value', () => {
  expect(staleRead.operations.map(({ label, role }) => `${label} ${role}`)).toEqual([
    'write 1 origin',
    'write 2 blamed',
    'read 1 blamed',
  ]);
  expect(headline(staleRead)).toBe(
    'Key "x" is not linearizable: read 1 by process 5 on n5 (position 7 to 8, 0.007 to 0.008 s) contradicts write 2 by process 2 on n2 (position 2 to 4, 0.002 to 0.004 s).',
  );
  expect(explanationSentences(staleRead).sentences[0]).toBe(
    'read 1 by process 5 fits nowhere after write 1, write 2: wherever real time allows it, the state is 2.',
  );
});

test('when a fresh and a stale read conflict, the stale one is blamed', () => {
  const explanation = explained(
    'register',
    `1 invoke write 1
     1 ok write 1
     2 invoke write 2
     4 invoke read
     4 ok read 2
     5 invoke read
     3 invoke read
     3 ok read 2
     5 ok read 1
     2 ok write 2`,
  );
  expect(headline(explanation)).toBe(
    'Key "x" is not linearizable: read 1 by process 5 on n5 (position 5 to 8, 0.005 to 0.008 s) contradicts read 2 by process 4 on n4 (position 3 to 4, 0.003 to 0.004 s).',
  );
});

test('a read of a value that was never written conflicts with no other operation', () => {
  expect(headline(explained('register', '1 invoke write 1\n1 ok write 1\n2 invoke read\n2 ok read 7'))).toBe(
    'Key "x" is not linearizable: read 7 by process 2 on n2 (position 2 to 3, 0.002 to 0.003 s) is impossible, whatever the other operations did.',
  );
});

test('shrinking does not create a false violation by dropping a write that explains a read', () => {
  const { operations } = explained(
    'register',
    `1 invoke write 1
     1 ok write 1
     2 invoke write 2
     2 ok write 2
     1 invoke write 1
     1 ok write 1
     3 invoke read
     3 ok read 1
     2 invoke write 3
     2 ok write 3
     4 invoke read
     4 ok read 2`,
  );
  expect(operations.map(({ label }) => label)).toEqual(['write 2', 'write 3', 'read 2']);
});

test('the page has one row per process, the offending operation in red, and an order selector', () => {
  const page = violationPage([staleRead]);
  for (const process of [1, 2, 5]) expect(page).toContain(`>process ${process} (n${process})</text>`);
  expect(page).toContain('class="box misfit"');
  expect(page).toContain('fits nowhere: the state is 2');
  expect(page.match(/type="radio"/g)).toHaveLength(staleRead.orders.length);
  expect(page).not.toContain('<script');
  expect(page).not.toMatch(/(?:src|href)=/);
});

test('the page offers a choice between several legal orders', () => {
  const explanation = explained(
    'fifo-queue',
    `1 invoke enqueue 1
     2 invoke enqueue 2
     1 ok enqueue 1
     2 ok enqueue 2
     3 invoke dequeue
     3 ok dequeue 1
     3 invoke dequeue
     3 ok dequeue 2
     4 invoke dequeue
     4 ok dequeue 2`,
  );
  expect(explanation.orders.length).toBeGreaterThan(0);
  const page = violationPage([{ ...explanation, orders: [...explanation.orders, ...explanation.orders] }]);
  expect(page).toContain('<legend>Longest legal orders</legend>');
});

test('an operation that never returned stays open', () => {
  const { orders, operations } = explained(
    'mutex',
    '1 invoke acquire\n1 ok acquire\n2 invoke acquire\n2 ok acquire\n3 invoke acquire',
  );
  expect(orders[0]?.steps).toHaveLength(1);
  const open = operations.map((each, place) =>
    place === 0 ? { ...each, completeIndex: null, completeNs: null } : each,
  );
  expect(timelineSvg({ ...staleRead, operations: open, orders })).toContain('outcome unknown →');
});

test('text from a history cannot inject markup', () => {
  const value = JSON.stringify('</text><script>alert("x")</script>&\u0007');
  const page = violationPage([
    explained('register', `1 invoke write ${value}\n1 ok write ${value}\n2 invoke read\n2 ok read "<i>"`),
  ]);
  expect(page).not.toContain('<script>');
  expect(page).not.toContain('<i>');
  expect(page).toContain('&lt;i&gt;');
});

test('a cas that loses against another one is not called illegal in the state that it expects', () => {
  const race = explained(
    'register',
    `1 invoke write 1
     1 ok write 1
     2 invoke cas [1,2]
     3 invoke cas [1,3]
     2 ok cas [1,2]
     3 ok cas [1,3]`,
  );
  const page = violationPage([race]);
  expect(page.match(/not legal \([^)]*\)/g)).toEqual(['not legal (tried after step 2)']);
  expect(page).toContain('legal after step 1, but then step 2 fails');
  expect(explanationSentences(race).sentences[0]).toBe(
    'cas 1 to 3 by process 3 fits nowhere after write 1, cas 1 to 2: it is not legal in the state 2, and in the state 1 it would make cas 1 to 2 fail.',
  );
});
