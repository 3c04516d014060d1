import { counted, itemsOf } from '#foundation';
import type { OperationTable } from '../history/operation-table.ts';
import { anyValue, knownOperations, returningList, type Vocabulary } from './known-operations.ts';
import { countsOf, type PlainResult } from './plain-result.ts';

type Elements = readonly unknown[];

/** The result of `checkTotalQueue`. */
export type TotalQueueResult = PlainResult<{
  attemptCount: number;
  acknowledgedCount: number;
  okCount: number;
  lostCount: number;
  unexpectedCount: number;
  duplicatedCount: number;
  recoveredCount: number;
  lost: Elements;
  unexpected: Elements;
  duplicated: Elements;
  recovered: Elements;
}>;

/**
 * Checks that every element that went into a queue came out, in any order. The operations are `enqueue`, `dequeue` and
 * `drain`, which returns a list. A dequeue of null or `empty` found nothing, unless that was enqueued. Two things are errors: an acknowledged element that never came out (lost), and an
 * element whose enqueue failed or is missing (unexpected). Elements that came out too often (duplicated) or whose enqueue crashed
 * (recovered) are only reported. A crashed drain may have taken any element, so nothing counts as lost and the verdict
 * is `unknown`, as in Jepsen. A crashed dequeue may have taken one, so the same holds unless more are missing than those explain. Linear.
 */
export function checkTotalQueue(table: OperationTable): TotalQueueResult {
  const operations = knownOperations(table, vocabulary);
  const enqueues = operations.filter(({ f }) => f === 'enqueue');
  const attempts = countsOf(enqueues.filter(({ type }) => type !== 'fail').map(({ input }) => input));
  const acknowledged = countsOf(enqueues.filter(({ type }) => type === 'ok').map(({ input }) => input));
  const nothings = new Set<unknown>([undefined, null, 'empty']);
  for (const { input } of enqueues) nothings.delete(input);
  const takenBy = (output: unknown): Elements => (nothings.has(output) ? [] : [output]);
  const dequeued = countsOf(
    operations
      .filter(({ type }) => type === 'ok')
      .flatMap(({ f, output }) => (f === 'dequeue' ? takenBy(output) : f === 'drain' ? itemsOf(output) : [])),
  );
  const attemptsOf = (name: string): number => attempts.get(name) ?? 0;
  const ok = times(dequeued, (name, count) => Math.min(count, attemptsOf(name)));
  const hasCrashedDrain = operations.some(({ f, type }) => f === 'drain' && type === 'info');
  const crashedDequeues = operations.filter(({ f, type }) => f === 'dequeue' && type === 'info').length;
  const missing = times(acknowledged, (name, count) => count - (dequeued.get(name) ?? 0));
  const doubt = hasCrashedDrain
    ? 'A drain crashed, so the elements that it took are unknown.'
    : doubtAbout(missing.length, crashedDequeues);
  const lost = doubt === null ? missing : [];
  const unexpected = times(dequeued, (name, count) => (attempts.has(name) ? 0 : count));
  const duplicated = times(dequeued, (name, count) => (attempts.has(name) ? count - attemptsOf(name) : 0));
  const recovered = times(dequeued, (name, count) => Math.min(count, attemptsOf(name)) - (acknowledged.get(name) ?? 0));
  return {
    kind: lost.length + unexpected.length > 0 ? 'invalid' : doubt !== null || ok.length === 0 ? 'unknown' : 'valid',
    ...(doubt !== null && { error: doubt }),
    ...(lost.length > 0 &&
      crashedDequeues > 0 && { note: `Dequeues with an unknown outcome explain at most ${crashedDequeues} of them.` }),
    attemptCount: enqueues.length,
    acknowledgedCount: enqueues.filter(({ type }) => type === 'ok').length,
    okCount: ok.length,
    lostCount: lost.length,
    unexpectedCount: unexpected.length,
    duplicatedCount: duplicated.length,
    recoveredCount: recovered.length,
    lost,
    unexpected,
    duplicated,
    recovered,
  };
}

/** Null: no element is missing, or the crashed dequeues cannot have taken them all. */
function doubtAbout(missing: number, crashedDequeues: number): string | null {
  if (missing === 0 || missing > crashedDequeues) return null;
  return `${counted(missing, 'element')} never came out, which ${counted(crashedDequeues, 'dequeue')} with an unknown outcome may explain. Let the client acknowledge or delete an element only after it has reported it.`;
}

/** Each element of a multiset, repeated `count` times. */
function times(counts: ReadonlyMap<string, number>, count: (name: string, present: number) => number): Elements {
  return [...counts].flatMap(([name, present]) =>
    Array.from({ length: Math.max(0, count(name, present)) }, (): unknown => JSON.parse(name)),
  );
}

const vocabulary: Vocabulary = {
  model: 'total-queue',
  expected: 'enqueue, dequeue, or drain with a list',
  functions: { enqueue: anyValue, dequeue: anyValue, drain: returningList },
};
