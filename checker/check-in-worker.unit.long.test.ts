import { expect, onTestFinished, test } from 'vitest';
import { checkInWorker } from './check-in-worker.ts';
import type { Op } from './history/op.ts';
import type { Progress } from './linearizability/budget.ts';
import { historyOf } from './testing/history-of.ts';
import { objectShapes } from './testing/object-shapes.ts';
import { randomNumbers } from './testing/random-numbers.ts';
import { randomObjectHistory } from './testing/random-object-history.ts';

/** A queue history with few values, many clients and crashes. Checking it would take more than minutes. */
const extent = { clients: 20, operations: 2000, crashPercent: 5, wrongPercent: 1, swapPercent: 0 };
const hardShape = objectShapes['fifo-queue, repeated'];
const hardHistory = hardShape ? randomObjectHistory(hardShape, extent, randomNumbers(5)) : [];
const asQueue = { model: 'fifo-queue' };

test('a worker returns the same verdict as the checker', async () => {
  const legal = historyOf('1 invoke write 1\n1 ok write 1\n2 invoke read\n2 ok read 1');
  const stale = historyOf('1 invoke write 1\n1 ok write 1\n2 invoke read\n2 ok read null');
  expect(await checkInWorker(legal, { model: 'register' })).toMatchObject({ kind: 'valid', model: 'register' });
  expect(await checkInWorker(stale)).toMatchObject({
    kind: 'invalid',
    violations: [{ key: 'x', operations: [{ invokeIndex: 2, node: 'n2' }, { invokeIndex: 0 }] }],
  });
});

test('checks share a thread, unless their memory limits differ or one was stopped', async () => {
  const legal = historyOf('1 invoke write 1\n1 ok write 1');
  const limit = { memoryLimitBytes: 2 ** 29 };
  await checkInWorker(legal, limit);
  const started: unknown[] = [];
  const count = (worker: unknown): unknown => started.push(worker);
  process.on('worker', count);
  onTestFinished(() => void process.off('worker', count));
  await checkInWorker(legal, limit);
  expect(started).toHaveLength(0);
  const controller = new AbortController();
  const stopped = checkInWorker(hardHistory, { ...limit, signal: controller.signal });
  controller.abort();
  await stopped;
  expect(await checkInWorker(legal, limit)).toMatchObject({ kind: 'valid' });
  expect(started).toHaveLength(1);
  await checkInWorker(legal);
  expect(started).toHaveLength(2);
});

test('a worker rejects the same input as the checker', async () => {
  const foreign = historyOf('1 invoke append 1\n1 ok append 1');
  await expect(checkInWorker(foreign, { model: 'register' })).rejects.toMatchObject({ name: 'ModelError' });
  await expect(checkInWorker(historyOf('1 ok read 1'))).rejects.toMatchObject({ code: 'HISTORY_UNPAIRED' });
});

test('past the time limit the verdict is unknown, and the caller receives progress updates', async () => {
  const reported: Progress[] = [];
  const verdict = await checkInWorker(hardHistory, {
    ...asQueue,
    timeLimitMs: 1_200,
    onProgress: (progress) => reported.push(progress),
  });
  expect(verdict).toMatchObject({ kind: 'unknown', undecided: [{ limit: 'time' }] });
  expect(reported.at(-1)).toMatchObject({ total: 2000, operationsPerSecond: expect.any(Number) });
});

test('past the memory limit the verdict is unknown', async () => {
  const verdict = await checkInWorker(hardHistory, { ...asQueue, memoryLimitBytes: 2_000_000 });
  expect(verdict).toMatchObject({ kind: 'unknown', reasons: [expect.stringContaining('memory')] });
});

test('a heap that is too small for the history gives unknown, not a crash', async () => {
  const large = Array.from({ length: 100_000 }, (_, write): readonly Op[] => {
    const op = { process: 0, f: 'write', value: `${write} `.repeat(100), timeNs: write };
    return [
      { ...op, index: 2 * write, type: 'invoke' },
      { ...op, index: 2 * write + 1, type: 'ok' },
    ];
  });
  const verdict = await checkInWorker(large.flat(), { memoryLimitBytes: 64 * 2 ** 20 });
  expect(verdict).toMatchObject({
    kind: 'unknown',
    reasons: [expect.stringMatching(/^Reading and checking needed more than 64 MB/)],
  });
});

test('a check aborted before it starts returns unknown immediately', async () => {
  const verdict = await checkInWorker(hardHistory, { signal: AbortSignal.abort() });
  expect(verdict).toMatchObject({ kind: 'unknown', reasons: ['The check was stopped before it finished.'] });
});

test('a check aborted midway returns unknown, with its last progress and its model', async () => {
  const controller = new AbortController();
  const verdict = await checkInWorker(hardHistory, {
    timeLimitMs: 600_000,
    signal: controller.signal,
    onProgress: () => controller.abort(),
  });
  expect(verdict).toMatchObject({
    kind: 'unknown',
    model: 'fifo-queue',
    reasons: [
      'The check was stopped before it finished.',
      expect.stringMatching(/^The last progress was \d+ of 2000 operations/),
    ],
  });
});
