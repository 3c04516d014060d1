import { expect, test } from 'vitest';
import { noWriteIn } from './stuck-cluster.ts';
import { factsOfAGoodRun } from './testing/facts-of-a-good-run.ts';

test('refused writes are no second finding after wrong data or an alarm', () => {
  const withoutWrites = { forMs: 20_000, attempts: 90, nodes: ['n1'], lastError: '' };
  const stuck = factsOfAGoodRun({ outages: { withoutWrites, silentNodes: [], isSimulated: true } });
  const verdicts = [{ checker: 'bank', verdict: { kind: 'invalid', evidence: ['wrong total'] } }] as const;
  expect(noWriteIn(stuck)).toHaveLength(1);
  expect(noWriteIn({ ...stuck, verdicts })).toEqual([]);
  expect(noWriteIn({ ...stuck, alarms: [{ node: 'n1', message: 'broken' }] })).toEqual([]);
});
