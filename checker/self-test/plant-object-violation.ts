import type { Op } from '../history/op.ts';
import type { Planting } from './plant-violation.ts';
import { type Choice, shuffled } from './shuffled.ts';

/**
 * Copies a set history and removes an acknowledged element from every read that began later. A checker that accepts the
 * result is broken.
 */
export function plantLostElement(ops: readonly Op[], choose: Choice): Planting {
  const readBegan = beginnings(ops, 'read');
  const added = ops.filter(({ f, type }) => f === 'add' && type === 'ok');
  for (const add of shuffled(added, choose)) {
    const later = ops.filter(
      (op) =>
        op.f === 'read' &&
        op.type === 'ok' &&
        op.key === add.key &&
        (readBegan.get(op.index) ?? 0) > add.index &&
        has(op, add.value),
    );
    if (later.length === 0) continue;
    const changedIndices = later.map(({ index }) => index);
    return {
      kind: 'planted',
      ops: ops.map((op) => (changedIndices.includes(op.index) ? without(op, add.value) : op)),
      sentence: `The element ${JSON.stringify(add.value)}, acknowledged at ${add.index}, is missing from every later read.`,
      key: add.key ?? null,
      changedIndices,
    };
  }
  return { kind: 'no-place', reason: 'no read that began after an acknowledged add returned its element' };
}

/**
 * Copies a queue history so that an acknowledged element never comes out, and no crashed dequeue can have taken it. A checker that accepts the result is broken.
 */
export function plantLostMessage(ops: readonly Op[], choose: Choice): Planting {
  const enqueued = ops.filter(({ f, type }) => f === 'enqueue' && type === 'ok');
  for (const enqueue of shuffled(enqueued, choose)) {
    const ofQueue = ops.filter(({ key }) => key === enqueue.key);
    const drains = ofQueue.filter((op) => op.f === 'drain' && op.type === 'ok' && has(op, enqueue.value));
    const dequeues = ofQueue.filter(
      ({ f, type, value }) => f === 'dequeue' && type === 'ok' && value === enqueue.value,
    );
    if (drains.length + dequeues.length === 0) continue;
    const crashed = ofQueue.filter(({ f, type }) => f === 'dequeue' && type === 'info');
    const changedIndices = [...drains, ...dequeues, ...crashed].map(({ index }) => index);
    return {
      kind: 'planted',
      // A dequeue that failed took nothing out.
      ops: ops.map((op) => {
        if (!changedIndices.includes(op.index)) return op;
        return op.f === 'drain' ? without(op, enqueue.value) : { ...op, type: 'fail', value: null };
      }),
      sentence: `The element ${JSON.stringify(enqueue.value)}, acknowledged at ${enqueue.index}, is never dequeued.`,
      key: enqueue.key ?? null,
      changedIndices,
    };
  }
  return { kind: 'no-place', reason: 'no acknowledged element was dequeued' };
}

/** Like `plantLostMessage`, but drops the queues with a crashed `dequeue`, which may have taken any element. */
export function plantSkippedMessage(ops: readonly Op[], choose: Choice): Planting {
  const crashed = new Set(ops.filter(({ f, type }) => f === 'dequeue' && type === 'info').map(({ key }) => key));
  return plantLostMessage(
    ops.filter(({ key }) => !crashed.has(key)),
    choose,
  );
}

/**
 * Copies a lock history and removes one release, so that two clients hold the lock. A checker that accepts the result
 * is broken.
 */
export function plantSecondHolder(ops: readonly Op[], choose: Choice): Planting {
  const began = beginnings(ops, 'release');
  const released = ops.filter(({ f, type }) => f === 'release' && type === 'ok');
  // A release with an unknown outcome could explain the next acquire.
  const firstUnknown = ops.find(({ f, type }) => f === 'release' && type === 'info');
  const unknownFrom = firstUnknown === undefined ? Number.POSITIVE_INFINITY : beganBefore(ops, firstUnknown);
  for (const release of shuffled(released, choose)) {
    const next = ops.find(({ f, type, index }) => f === 'acquire' && type === 'ok' && index > release.index);
    if (next === undefined || next.index > unknownFrom) continue;
    const left = new Set([began.get(release.index), release.index]);
    return {
      kind: 'planted',
      ops: ops.filter(({ index }) => !left.has(index)),
      sentence: `Without the release at ${release.index} the lock is acquired again at ${next.index} while another client holds it.`,
      key: null,
      changedIndices: [release.index],
    };
  }
  return { kind: 'no-place', reason: 'no lock was acquired again after an acknowledged release' };
}

/** Maps the index of each completion to the index of its invocation. */
function beginnings(ops: readonly Op[], f: string): ReadonlyMap<number, number> {
  const open = new Map<unknown, number>();
  const begun = new Map<number, number>();
  for (const op of ops) {
    if (op.f !== f) continue;
    if (op.type === 'invoke') open.set(op.process, op.index);
    else begun.set(op.index, open.get(op.process) ?? op.index);
  }
  return begun;
}

function beganBefore(ops: readonly Op[], completion: Op): number {
  return beginnings(ops, completion.f).get(completion.index) ?? completion.index;
}

function has({ value }: Op, element: unknown): boolean {
  return Array.isArray(value) && value.includes(element);
}

function without(op: Op, element: unknown): Op {
  return { ...op, value: Array.isArray(op.value) ? op.value.filter((other) => other !== element) : op.value };
}
