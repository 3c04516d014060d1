import type { Generator } from '#ports';
import { type Intent, opFor } from './generator/each.ts';
import { onNodes } from './generator/on-nodes.ts';
import { onObjects } from './generator/on-objects.ts';
import { untilOk } from './generator/until-ok.ts';

const finalAttemptsMax = 1000;
/** Enqueues outnumber dequeues, so that the queue is never empty for long. */
const enqueuedShare = 0.6;

/** Jepsen's queue: every `enqueue` has a unique element, and `dequeue` takes some out. The generator never ends. */
export function queueOps(): Generator {
  return queueOpsFrom({ element: 1, opsIssued: 0 });
}

/** Several queues with keys. Each is first-in-first-out, so an element that is missing is noticed. The generator never ends. */
export function keyedQueueOps(): Generator {
  return onObjects({ type: 'queue', inUse: 3, opsEach: 300 }, (number, rng) =>
    rng.fraction() < 0.5 ? { f: 'enqueue', value: number } : { f: 'dequeue', value: null },
  );
}

/** Dequeues all remaining elements through every node. The caller limits the time. */
export function queueFinalDrains(nodes: readonly string[]): Generator {
  return untilOk(finalAttemptsMax, onNodes(nodes, [{ f: 'drain', value: null, final: true }]));
}

/** Drains every queue through every node, until the node reports that the queue is empty. The caller limits the time. */
export function keyedQueueFinalDequeues(keys: readonly string[], nodes: readonly string[]): Generator {
  const dequeues = keys.map((key): Intent => ({ f: 'dequeue', key, value: null, final: true }));
  return untilOk(finalAttemptsMax, onNodes(nodes, dequeues), ({ value }) => value === null);
}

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
