import { expect, test } from 'vitest';
import { nemesisEvent } from './fault-windows.ts';
import { reasonIdOf, ruleOf } from './rules.ts';
import { factsOfAGoodRun } from './testing/facts-of-a-good-run.ts';
import { factsOfHistory } from './testing/facts-of-history.ts';
import { type TimedCall, timedHistory } from './testing/timed-history.ts';
import { findings } from './verdict-table.ts';

test.each([
  ['timeout', false, 'unansweredFinalReads', true],
  ['answer', false, 'missingFinalReads', true],
  ['timeout', true, 'cancelled', false],
] as const)(
  'a final read that ends in a %s, in a run that is interrupted: %s',
  (errorKind, isInterrupted, ...expected) => {
    const read: TimedCall = { at: 5, f: 'read', key: 'r0', final: true };
    const ops = timedHistory([read, { ...read, node: 'n2', type: 'fail', errorKind }], []);
    const { final } = factsOfHistory(ops, 'register', { final: { wanted: 2, waitedMs: 5000 } });
    const found = findings(factsOfAGoodRun({ final, isInterrupted })).find(
      (one) => ruleOf(one).id === 'missingFinalReads',
    );
    expect([reasonIdOf(found), found?.isComplaint === true]).toEqual(expected);
  },
);

const attach: TimedCall = { at: 6, f: 'attach' };
const held: TimedCall = { at: 6, f: 'read' };
const renewed: readonly TimedCall[] = [
  { at: 3, f: 'renew' },
  { ...held, at: 3 },
];

test.each<[string, readonly TimedCall[], number]>([
  ['that was not drawn is made up for later', [...renewed, held, attach], 0],
  ['that has failed is not', [...renewed, { ...attach, at: 3, type: 'info' }, held, attach], 1],
  ['that never follows is missing', [...renewed, held], 2],
])('after a heal, a write %s', (_, calls, count) => {
  const ops = timedHistory(
    [...calls, { ...held, at: 7 }],
    [
      [1, 2],
      [4, 5],
    ],
  );
  const { windows } = factsOfHistory(ops, 'leases');
  const found = findings(factsOfAGoodRun({ windows })).filter((one) => ruleOf(one).id === 'noProgressAfterHeal');
  expect(found).toHaveLength(count);
});

test('a window counts the operations since its injection, and only those since its proof show progress', () => {
  const ops = timedHistory([{ at: 2, f: 'write', value: 1 }], [[1, 9]])
    .map((op) => (nemesisEvent(op)?.phase === 'probe' ? { ...op, timeNs: 3e9 } : op))
    .toSorted((one, other) => one.timeNs - other.timeNs)
    .map((op, index) => ({ ...op, index }));
  const { windows } = factsOfHistory(ops, 'register');
  expect(windows).toMatchObject([{ counts: { ok: 1 }, during: { writes: 0 } }]);
  expect(findings(factsOfAGoodRun({ windows }))[0]?.sentence).toMatch(/except 1 that began before a fault was proved/);
});
