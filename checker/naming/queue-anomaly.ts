import { itemsOf } from '#foundation';
import type { Operation } from '../history/operation.ts';
import {
  type Anomaly,
  earlier,
  endOf,
  firstNamed,
  identity,
  type NamedHistory,
  named,
  objectName,
  onNode,
  precedes,
  succeeded,
  unwrittenValue,
  valueText,
} from './words.ts';

/** Names the anomaly of a queue that may deliver in any order, and more than once. */
export function totalQueueAnomaly({ key, operations, details }: NamedHistory): Anomaly | null {
  const name = objectName(key, 'queue');
  const lost = itemsOf(details['lost']);
  const enqueue = succeeded(operations, 'enqueue').find(
    ({ input }) => lost.length > 0 && identity(input) === identity(lost[0]),
  );
  if (enqueue !== undefined) {
    // Without a drain, the element may still be in the queue.
    const isDrained = succeeded(operations, 'drain').some((drain) => precedes(enqueue, drain));
    return isDrained ? lostElement(enqueue, name, lost.length, unknownDequeues(operations)) : null;
  }
  const [element] = itemsOf(details['unexpected']);
  const taker = operations.find(
    ({ f, type, output }) =>
      type === 'ok' &&
      f !== 'enqueue' &&
      (f === 'drain' ? itemsOf(output) : [output]).some((each) => identity(each) === identity(element)),
  );
  if (element === undefined || taker === undefined) return null;
  const enqueues = operations.filter(({ f, input }) => f === 'enqueue' && identity(input) === identity(element));
  return unwrittenValue(taker, enqueues, { seen: `${name} delivered ${valueText(element)}`, verb: 'enqueue' });
}

/** Names the anomaly of a first-in-first-out queue. A dequeue with an unknown outcome may have taken any one element. */
export function fifoAnomaly(history: NamedHistory): Anomaly | null {
  const { key, operations } = history;
  const name = objectName(key, 'queue');
  const dequeues = succeeded(operations, 'dequeue');
  const enqueues = Map.groupBy(
    operations.filter(({ f }) => f === 'enqueue'),
    ({ input }) => identity(input),
  );
  const deliveries = Map.groupBy(dequeues, ({ output }) => identity(output));
  const sourcesOf = (element: unknown): readonly Operation[] =>
    (enqueues.get(identity(element)) ?? []).filter(({ type }) => type !== 'fail');
  const unique = succeeded(operations, 'enqueue').filter(({ input }) => sourcesOf(input).length === 1);
  const deliveriesOf = new Map(unique.map((enqueue) => [enqueue, deliveries.get(identity(enqueue.input)) ?? []]));

  const invented = (dequeue: Operation): Anomaly | null => {
    if (isEmpty(dequeue)) return null;
    const { output } = dequeue;
    const seen = `${name} delivered ${valueText(output)}`;
    const unwritten = unwrittenValue(dequeue, enqueues.get(identity(output)) ?? [], { seen, verb: 'enqueue' });
    const times = deliveries.get(identity(output))?.length ?? 0;
    const sent = sourcesOf(output).length;
    if (unwritten !== null || times <= sent) return unwritten;
    return named('Duplicate', `: ${seen} ${timesText(times)}, although it was enqueued only ${timesText(sent)}.`);
  };
  const lost = (): Anomaly | null => {
    const end = dequeues.findLast((dequeue) => dequeue.final && isEmpty(dequeue));
    const missing = unique.filter(
      (enqueue) => end && precedes(enqueue, end) && deliveriesOf.get(enqueue)?.length === 0,
    );
    const unknown = unknownDequeues(operations);
    if (missing[0] === undefined || missing.length <= unknown) return null;
    return lostElement(missing[0], name, missing.length, unknown);
  };
  const skipping = (dequeue: Operation): Anomaly | null => {
    const [source, ...others] = isEmpty(dequeue) ? [dequeue] : sourcesOf(dequeue.output);
    if (source === undefined || others.length > 0) return null;
    const waiting = unique.find((enqueue) => {
      const [delivery, again] = deliveriesOf.get(enqueue) ?? [];
      return precedes(enqueue, source) && again === undefined && endOf(dequeue) < (delivery?.invokeIndex ?? -1);
    });
    if (waiting === undefined) return null;
    const element = valueText(waiting.input);
    return isEmpty(dequeue)
      ? named(
          'Stale read',
          `${onNode(dequeue)}: ${name} was empty, although ${element} had been enqueued ${earlier(waiting, dequeue)} and came out later.`,
        )
      : named(
          'Reordering',
          `${onNode(dequeue)}: ${name} delivered ${valueText(dequeue.output)} before ${element}, although ${element} had been enqueued ${earlier(waiting, source)}.`,
        );
  };
  return firstNamed(history, dequeues, invented) ?? lost() ?? firstNamed(history, dequeues, skipping);
}

function unknownDequeues(operations: readonly Operation[]): number {
  return operations.filter(({ f, type }) => f === 'dequeue' && type === 'info').length;
}

/** `unknown` dequeues may have taken any of the `count` elements, so then none is named. */
function lostElement(enqueue: Operation, name: string, count: number, unknown: number): Anomaly {
  if (unknown > 0)
    return named(
      'Lost write',
      `: ${count} acknowledged elements never came out of ${name}, and dequeues with an unknown outcome explain at most ${unknown}.`,
    );
  const all = count === 1 ? '' : ` (${count} elements are lost)`;
  return named(
    'Lost write',
    `: ${valueText(enqueue.input)} never came out of ${name}, although its enqueue had been acknowledged${onNode(enqueue)}${all}.`,
  );
}

function isEmpty({ output }: Operation): boolean {
  return output === null || output === undefined || output === 'empty';
}

function timesText(count: number): string {
  return ['once', 'twice'][count - 1] ?? `${count} times`;
}
