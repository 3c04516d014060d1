import { expect, test } from 'vitest';
import { checkHistory } from '../check-history.ts';
import type { Progress } from '../linearizability/budget.ts';
import { randomTransactions, type TransactionShape } from '../testing/random-transactions.ts';
import { checkTransactions } from './check-transactions.ts';
import { type EffortOptions, stages } from './effort.ts';

const shape: Omit<TransactionShape, 'workload'> = {
  seed: 1,
  transactions: 20_000,
  processes: 8,
  operationsMax: 4,
  liveKeys: 4,
  writesPerKey: 30,
};

/** A clock that advances by one millisecond each time it is read. */
function countingClock(): () => number {
  let looks = 0;
  return () => looks++;
}

const workloads = ['list-append', 'rw-register'] as const;

test.each(workloads)('%s: after the time limit, the result contains only anomalies that were found', (workload) => {
  const table = randomTransactions({ ...shape, workload, plant: ['G1a', 'G2-item'] });
  const whole = checkTransactions(table, { workload });
  expect([whole.kind, whole.stopped]).toEqual(['invalid', null]);
  const stopped = new Set<string>();
  for (let timeLimitMs = 0; timeLimitMs < 200; timeLimitMs++) {
    const result = checkTransactions(table, { workload, now: countingClock(), timeLimitMs });
    expect(whole.anomalyTypes).toEqual(expect.arrayContaining([...result.anomalyTypes]));
    expect(result.kind).toBe(result.anomalyTypes.length > 0 ? 'invalid' : 'unknown');
    if (result.stopped === null) break;
    stopped.add(result.stopped.stage);
  }
  expect([...stopped]).toEqual(stages.filter((stage) => stage !== 'order'));
});

test.each(workloads)('%s: without memory for the arrays, the verdict is unknown and suggests a fix', (workload) => {
  const table = randomTransactions({ ...shape, workload });
  const limits: readonly EffortOptions[] = [1_000, 1e6, 3e6, 4e6].map((memoryLimitBytes) => ({ memoryLimitBytes }));
  for (const limit of limits) {
    const result = checkTransactions(table, { workload, ...limit });
    expect([result.kind, result.stopped?.limit]).toEqual(['unknown', 'memory']);
    const verdict = checkHistory(table, { model: workload, ...limit });
    expect(verdict.kind === 'unknown' && verdict.reasons.join()).toContain('Raise the memory limit');
  }
  expect(checkTransactions(table, { workload, memoryLimitBytes: 2 ** 24 }).kind).toBe('valid');
});

test('progress is reported', () => {
  const reported: Progress[] = [];
  const table = randomTransactions({ ...shape, workload: 'list-append' });
  let looks = 0;
  checkHistory(table, {
    model: 'list-append',
    now: () => 500 * looks++,
    timeLimitMs: 1e9,
    onProgress: (progress) => reported.push(progress),
  });
  const shares = reported.map(({ done, total }) => done / total);
  expect(shares).toEqual(shares.toSorted((a, b) => a - b));
  expect(new Set(shares).size).toBe(stages.length);
});
