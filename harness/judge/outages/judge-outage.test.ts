import { expect, test } from 'vitest';
import type { Failures } from '#interfaces';
import { promisedTimes } from '#nemesis';
import type { RunFacts } from '../run-facts.ts';
import { factsOfAGoodRun } from '../testing/facts-of-a-good-run.ts';
import { outageFindings } from './judge-outage.ts';

function withoutWrites(failures: Partial<Failures>, facts: Partial<RunFacts> = {}): RunFacts {
  const outage = { sinceMs: 9000, forMs: 20_000, attempts: 90, nodes: ['n1'], lastError: '', ...failures };
  return factsOfAGoodRun({ outages: { withoutWrites: outage, silentNodes: [], isSimulated: true }, ...facts });
}

const judged = (facts: RunFacts) => [...outageFindings(facts, 'invalid'), ...outageFindings(facts, 'unknown')];

test('refused writes are no second finding after wrong data or an alarm', () => {
  const verdicts = [{ checker: 'bank', verdict: { kind: 'invalid', evidence: ['wrong total'] } }] as const;
  expect(judged(withoutWrites({}))).toHaveLength(1);
  expect(judged(withoutWrites({}, { verdicts }))).toEqual([]);
  expect(judged(withoutWrites({}, { alarms: [{ node: 'n1', message: 'broken' }] }))).toEqual([]);
});

const crash = { node: 'n1', exit: { code: 3 }, status: '', logTail: '' };
const restarted = { ...crash, restartedAtNs: 8e9 };

test.each<[string, RunFacts['unexpectedExits'], number]>([
  ['stays down', [crash], 0],
  ['was started again', [restarted], 1],
  ['was started again, and has crashed once more', [restarted, crash], 0],
])('an outage after the crash of a node that %s', (_name, unexpectedExits, count) => {
  expect(outageFindings(withoutWrites({}, { unexpectedExits }), 'invalid')).toHaveLength(count);
});

test('a crash explains an outage from the time before the node was back', () => {
  const outage = { forMs: 20_000, attempts: 90, nodes: ['n1'], lastError: '', doubt: null };
  const since = (sinceMs: number) =>
    judged(
      factsOfAGoodRun({
        failedReliances: [{ ...outage, what: 'writes', sinceMs }],
        unexpectedExits: [restarted],
      }),
    );
  expect([since(7000).length, since(9000).length]).toEqual([0, 1]);
});

test.each<[string, Partial<Failures>, number | undefined, string, string]>([
  ['a missed time that was stated', { forMs: 6000, hasEnded: true }, 5, 'invalid', '(recoverySeconds is 5)'],
  ['a slow recovery', { forMs: 45_000, hasEnded: true }, undefined, 'unknown', 'It then recovered'],
  ['a recovery after the wait', { forMs: 95_000, hasEnded: true }, undefined, 'unknown', 'It then recovered'],
  ['a wait that was cut short', { forMs: 45_000 }, undefined, 'unknown', 'It may only be slow'],
  ['no recovery within the wait', { forMs: 90_000 }, undefined, 'invalid', '(recoverySeconds is not stated)'],
])('%s', (_name, failures, recoverySeconds, verdict, words) => {
  const [finding, ...others] = judged(
    withoutWrites(failures, { times: promisedTimes({ startSeconds: 60, recoverySeconds }) }),
  );
  expect(others).toEqual([]);
  expect(finding).toMatchObject({
    verdict,
    outage: { what: 'writes', sinceMs: 9000, time: { key: 'recoverySeconds' } },
  });
  expect(finding?.sentence).toContain(words);
  expect(finding?.reasonId).toBe(verdict === 'unknown' ? 'unstatedTime' : undefined);
});

test('a system without times of its own is convicted after 20 s', () => {
  expect(judged(withoutWrites({ hasEnded: true }))).toMatchObject([
    {
      verdict: 'invalid',
      row: 'no write after all faults',
      sentence: 'the cluster took no write for 20 s after all faults had ended: 90 writes failed through n1',
    },
  ]);
});
