import { plantLostMessage } from '#checker';
import type { Generator } from '#ports';
import { opFor } from './generator/each.ts';
import { update, updateAndReturn } from './operation-rules.ts';
import type { Workload } from './workload.ts';

/** Jepsen's queue: every `enqueue` has a unique element, and `dequeue` takes some out. It fails if the queue is empty. `drain` takes all that remain. */
export const singleQueue: Workload = {
  name: 'single-queue',
  description: 'one queue that must deliver all elements, in any order',
  operations: { enqueue: update, dequeue: updateAndReturn, drain: updateAndReturn },
  generator: () => queueOpsFrom({ element: 1, opsIssued: 0 }),
  hasReads: false,
  finalReads: () => [{ f: 'drain', value: null }],
  check: { model: 'total-queue' },
  checker: 'queue',
  plantings: { 'lost element': plantLostMessage },
  writeOf: (value) => ({ f: 'enqueue', value }),
};

/** Enqueues outnumber dequeues, so that the queue is never empty for long. */
const enqueuedShare = 0.6;

function queueOpsFrom(state: Readonly<{ element: number; opsIssued: number }>): Generator {
  const generator: Generator = {
    next(context) {
      const { element, opsIssued } = state;
      const isEnqueue = context.rng.fork(`op ${opsIssued}`).fraction() < enqueuedShare;
      const op = opFor(isEnqueue ? { f: 'enqueue', value: element } : { f: 'dequeue', value: null }, context);
      if (op === null) return { kind: 'pending', untilNs: null, generator };
      const next = { element: isEnqueue ? element + 1 : element, opsIssued: opsIssued + 1 };
      return { kind: 'op', op, generator: queueOpsFrom(next) };
    },
    update: () => generator,
  };
  return generator;
}
