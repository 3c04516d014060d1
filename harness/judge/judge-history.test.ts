import { expect, test } from 'vitest';
import type { Op } from '#checker';
import { customWorkload } from '#workloads';
import { judgeHistory } from './judge-history.ts';
import { workloadOf } from './workloads.ts';

type Done = readonly [f: string, type: 'ok' | 'fail', input: unknown, output: unknown];

const limits = { timeLimitMs: 60_000, signal: new AbortController().signal };

async function verdictOn(...operations: readonly Done[]): Promise<string> {
  const lines = operations.flatMap(([f, type, input, output]) => [
    { f, type: 'invoke', value: input },
    { f, type, value: output },
  ]);
  const ops = lines.map((line, index) => ({ ...line, index, process: 0, timeNs: index })) as unknown as readonly Op[];
  return (await judgeHistory(ops, { check: { model: 'total-queue' } }, limits)).kind;
}

const enqueued: Done = ['enqueue', 'ok', 1, 1];
const failedDrain: Done = ['drain', 'fail', null, null];

test('an element is lost only if a drain of its queue has succeeded', async () => {
  expect(await verdictOn(enqueued, failedDrain, failedDrain)).toBe('unknown');
  expect(await verdictOn(enqueued, ['drain', 'ok', null, []], failedDrain)).toBe('invalid');
});

test('an element that was never enqueued is a violation without a drain', async () => {
  expect(await verdictOn(enqueued, ['dequeue', 'ok', null, 7], failedDrain)).toBe('invalid');
});

test('an element whose enqueue failed must not come out', async () => {
  expect(await verdictOn(enqueued, ['enqueue', 'fail', 2, 2], ['drain', 'ok', null, [1, 2]])).toBe('invalid');
});

test('an answer of the wrong shape leaves the verdict unknown', async () => {
  expect(await verdictOn(enqueued, ['drain', 'ok', null, 1])).toBe('unknown');
});

test('without a drain, an element may still be in the queue', async () => {
  expect(await verdictOn(enqueued)).toBe('unknown');
});

test.each([null, 'empty'])('a dequeue of %j has found nothing', async (nothing) => {
  expect(await verdictOn(['dequeue', 'ok', null, nothing], enqueued, ['drain', 'ok', null, [1]])).toBe('valid');
  expect(await verdictOn(enqueued, ['dequeue', 'ok', null, nothing], ['drain', 'ok', null, []])).toBe('invalid');
});

test('a workload may have one object without a key beside others', async () => {
  const ops = [{ key: 'a' }, {}].flatMap((key, place) =>
    (['invoke', 'ok'] as const).map((type, half): Op => {
      const index = 2 * place + half;
      return { ...key, type, f: 'read', value: null, process: 0, index, timeNs: index };
    }),
  );
  expect((await judgeHistory(ops, { check: { model: 'register' } }, limits)).kind).toBe('valid');
});

function spin(): never {
  for (;;);
}

test.each([spin, () => new Promise<never>(() => {})])('a check that never returns is unknown: %#', async (check) => {
  const workload = customWorkload('own', { next: () => ({ f: 'add' }), check });
  expect(await judgeHistory([], workload, { ...limits, timeLimitMs: 20 })).toMatchObject({
    kind: 'unknown',
    reasons: [expect.stringContaining('did not return within')],
  });
});

test.each([
  ['invalid', '[["r", "a", null], ["w", "b", 1], ["r", "b", 9]]'],
  ['valid', '[["r", "a", 9], ["w", "a", 1], ["r", "a", 1]]'],
])('a value that nobody wrote can be the first one only if no register is null: %s', async (kind, json) => {
  const ops = (JSON.parse(json) as unknown[])
    .flatMap((micro) => (['invoke', 'ok'] as const).map((type) => ({ type, value: [micro] })))
    .map((op, index): Op => ({ ...op, index, timeNs: index, process: 0, f: 'txn' }));
  const verdict = await judgeHistory(ops, workloadOf({ workload: 'rw-register' }), limits);
  expect(verdict.kind).toBe(kind);
});
