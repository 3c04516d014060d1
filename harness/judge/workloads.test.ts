import { expect, test } from 'vitest';
import type { Op, OpType } from '#checker';
import { seededRng } from '#foundation';
import { judgeHistory } from './judge-history.ts';
import { runSelfTests } from './self-tests.ts';
import { workloadOf } from './workloads.ts';

const limits = { timeLimitMs: 20_000, signal: new AbortController().signal };

/** Two appends  in sequence, each followed by reads of the whole list. */
function soundHistory(): readonly Op[] {
  const transactions = [
    [['append', 'a0', 1]],
    [['append', 'a0', 2]],
    [['r', 'a0', [1, 2]]],
    [['r', 'a0', [1, 2]]],
    [['r', 'a0', [1, 2]]],
  ];
  return transactions.flatMap((value, transaction) =>
    (['invoke', 'ok'] satisfies OpType[]).map((type, place) => {
      const index = transaction * 2 + place;
      return { index, process: 0, type, f: 'txn', value, timeNs: index };
    }),
  );
}

test.each([
  [undefined, ['stale read of a list', 'lost append', 'swap of two appends']],
  ['strong-snapshot-isolation', ['stale read of a list', 'lost append', 'swap of two appends']],
  ['serializable', ['swap of two appends']],
  ['snapshot-isolation', ['swap of two appends']],
  ['repeatable-read', ['swap of two appends']],
  ['read-committed', ['swap of two appends']],
])('every violation planted for %s is detected', async (consistency, violations) => {
  const workload = workloadOf({ workload: 'append', ...(consistency !== undefined && { consistency }) });
  expect((await judgeHistory(soundHistory(), workload, limits)).kind).toBe('valid');
  const facts = await runSelfTests(soundHistory(), { workload, rng: seededRng(1), limits });
  expect(facts.map(({ violation, outcome }) => [violation, outcome])).toEqual(
    violations.map((violation) => [violation, 'convicted']),
  );
});

test('the final reads of many keys come in batches, which have each key once', () => {
  const workload = workloadOf({ workload: 'register' });
  const keys = Array.from({ length: 12_001 }, (_, number) => `register/r${number}`);
  const context = { nowNs: 0, free: [0], rng: seededRng(1) };
  const batches = workload.finalReads(keys, ['n1']).map((batch) => {
    const read: string[] = [];
    for (let next = batch.next(context); next.kind === 'op'; next = next.generator.next(context))
      read.push(`register/${next.op.key}`);
    return read;
  });
  expect(batches.map(({ length }) => length)).toEqual([4001, 4000, 4000]);
  expect(batches.flat().toSorted()).toEqual(keys.toSorted());
  expect(workload.finalReadCount(keys, ['n1'])).toBe(keys.length);
});
