import { plantRepeatedAnswer, plantSkippedMessage } from '#checker';
import { onObjects } from './generator/on-objects.ts';
import { update, updateAndReturn } from './operation-rules.ts';
import type { Workload } from './workload.ts';

const opsEach = 300;

/** Each queue is first-in-first-out, so an element that is missing is noticed. At the end every node has to report that it is empty. */
export const keyedQueue: Workload = {
  name: 'keyed-queue',
  description: 'queues with keys that must deliver all elements in order',
  operations: { enqueue: update, dequeue: updateAndReturn },
  upkeep: ['dequeue'],
  generator: () =>
    onObjects({ type: 'queue', inUse: 3, opsEach }, (number, rng) =>
      rng.fraction() < 0.5 ? { f: 'enqueue', value: number } : { f: 'dequeue', value: null },
    ),
  hasReads: false,
  checksEveryWrite: true,
  hasIndependentOps: true,
  finalReads: (keys) => keys.map((key) => ({ f: 'dequeue', key, value: null })),
  isLastRead: ({ value }) => value === null,
  kept: { kind: 'queued', rewrite: (key, number) => ({ key, value: opsEach + number }) },
  check: { model: 'fifo-queue' },
  checker: 'queue',
  plantings: { 'lost element': plantSkippedMessage, 'repeated element': plantRepeatedAnswer },
  writeOf: (value) => ({ f: 'enqueue', key: 'cut', value }),
};
