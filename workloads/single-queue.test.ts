import { expect, test } from 'vitest';
import { seededRng } from '#foundation';
import { finalReadsOf } from './final-reads.ts';
import { keyedQueue } from './keyed-queue.ts';
import { singleQueue } from './single-queue.ts';
import { drive, usualOptions } from './testing/drive.ts';

const asked = { processes: 4, rng: seededRng(5), opTimeNs: 5e6, opsMax: 1000 };

test('more elements are enqueued than dequeued, and each is unique', () => {
  const ops = drive(singleQueue.generator(usualOptions), { ...asked, outcome: ({ value }) => ({ type: 'ok', value }) });
  const { enqueue = [], dequeue = [] } = Object.groupBy(ops, ({ f }) => f);
  expect(new Set(enqueue.map(({ value }) => value)).size).toBe(enqueue.length);
  expect(enqueue.length).toBeGreaterThan(dequeue.length);
  expect(dequeue.length).toBeGreaterThan(300);
});

test('at the end the queue is drained through every node', () => {
  const ops = drive(finalReadsOf(singleQueue, [], ['n1', 'n2']), {
    ...asked,
    outcome: () => ({ type: 'ok', value: [] }),
  });
  expect(ops.map(({ f, node, final }) => [f, node, final])).toEqual([
    ['drain', 'n1', true],
    ['drain', 'n2', true],
  ]);
});

test('at the end each queue is dequeued until it is empty', () => {
  let left = 3;
  const ops = drive(finalReadsOf(keyedQueue, ['queue0'], ['n1']), {
    ...asked,
    outcome: () => ({ type: 'ok', value: left > 0 ? left-- : null }),
  });
  expect(ops.map(({ f, key, node, final }) => [f, key, node, final])).toEqual(
    Array(4).fill(['dequeue', 'queue0', 'n1', true]),
  );
});
