import { expect, test } from 'vitest';
import { failedCheck } from '#harness/report/testing';
import type { RunFacts } from '../run-facts.ts';
import { factsOfAGoodRun } from '../testing/facts-of-a-good-run.ts';
import { findings } from '../verdict-table.ts';
import { fingerprintOfCheck } from './fingerprint.ts';

function rejectedBy(...checkers: readonly string[]): Partial<RunFacts> {
  const verdict = {
    kind: 'invalid',
    evidence: ['Key "r0": read 4 contradicts write 7'],
    anomaly: 'Stale read on n1: r0 was 4',
  } as const;
  return { verdicts: checkers.map((checker) => ({ checker, verdict })) };
}

const alarms = [{ node: 'n2', message: 'two values in instance 7: "a" and "b"' }];
const unexpectedExits = [{ node: 'n3', status: 'exit code 1', exit: { code: 1 }, logTail: 'panic: oh' }];

// Nights and suites store these values.
test.each<[string, Partial<RunFacts>, string | null, string]>([
  ['linearizability', rejectedBy('linearizability'), null, 'c54b1ee58b6a'],
  ['linearizability of etcd', rejectedBy('linearizability'), 'etcd', '37b49d1707af'],
  ['transactions', rejectedBy('transactions'), 'postgres', '73d16b241f1e'],
  ['a set', rejectedBy('set'), 'redis', '4e3016ea8c99'],
  ['several workloads', rejectedBy('workloads'), null, '3176a4e2311b'],
  ['two checkers and an alarm', { ...rejectedBy('agreement', 'acceptor rules'), alarms }, null, '3b85e8d71050'],
  ['an alarm', { alarms }, null, '27f0adb272ef'],
  ['a crash', { unexpectedExits, isExitViolation: true }, 'etcd', '2ccc12a75bf7'],
  ['a stall', { final: { wanted: 3, ok: 0, waitedMs: 31_000 } }, null, '8e308d785842'],
  [
    'a stall that is found as silent nodes',
    {
      final: { wanted: 3, ok: 0, waitedMs: 31_000 },
      outages: {
        withoutWrites: null,
        silentNodes: [{ forMs: 30_000, attempts: 9, nodes: ['n1'], lastError: '' }],
        isSimulated: true,
      },
    },
    null,
    '8e308d785842',
  ],
])('the fingerprint of %s keeps its value', (_, changes, system, fingerprint) => {
  const facts = factsOfAGoodRun(changes);
  expect(fingerprintOfCheck(failedCheck({ findings: findings(facts), facts }), system)).toBe(fingerprint);
});
