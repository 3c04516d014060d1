import { plantLostMessage } from '#checker';
import { drawn } from './generator/drawn.ts';
import { update, updateAndReturn } from './operation-rules.ts';
import type { Workload } from './workload.ts';

/** Jepsen's queue: every `enqueue` has a unique element, and `dequeue` takes some out. It fails if the queue is empty. `drain` takes all that remain. */
export const singleQueue: Workload = {
  name: 'single-queue',
  description: 'one queue that must deliver all elements, in any order',
  operations: { enqueue: update, dequeue: updateAndReturn, drain: updateAndReturn },
  upkeep: ['dequeue', 'drain'],
  generator: ({ usesZero = false }) =>
    drawn(1, {
      draw: (element, rng) =>
        rng.fraction() < enqueuedShare
          ? [{ f: 'enqueue', value: usesZero && element === 1 ? 0 : element }, element + 1]
          : [{ f: 'dequeue', value: null }, element],
    }),
  hasReads: false,
  checksEveryWrite: true,
  hasIndependentOps: true,
  finalReads: () => [{ f: 'drain', value: null }],
  kept: { kind: 'queued' },
  check: { model: 'total-queue' },
  checker: 'queue',
  plantings: { 'lost element': plantLostMessage },
  writeOf: (value) => ({ f: 'enqueue', value }),
};

/** Enqueues outnumber dequeues, so that the queue is never empty for long. */
const enqueuedShare = 0.6;
