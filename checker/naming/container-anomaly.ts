import { orElse } from '#foundation';
import type { Operation } from '../history/operation.ts';
import { parseContainer } from '../models/container.ts';
import type { Scalar } from '../models/json.ts';
import { comparePriorities } from '../models/priority-queue.ts';
import {
  type Anomaly,
  endOf,
  firstNamed,
  type NamedHistory,
  named,
  objectName,
  onNode,
  precedes,
  valueText,
} from './words.ts';

/** An operation with the value that it put or took. Null: the container was empty. Undefined: the value is unknown. */
type Moved = Readonly<{ operation: Operation; isPut: boolean; value: Scalar | undefined }>;

type Order = Readonly<{ noun: string; why: string; isAhead: (one: Moved, other: Moved) => boolean }>;

const orders: ReadonlyMap<string, Order> = new Map<string, Order>([
  [
    'fifo-queue',
    { noun: 'queue', why: 'had been added earlier', isAhead: (one, other) => precedes(one.operation, other.operation) },
  ],
  [
    'stack',
    { noun: 'stack', why: 'had been added later', isAhead: (one, other) => precedes(other.operation, one.operation) },
  ],
  [
    'priority-queue',
    {
      noun: 'queue',
      why: 'is smaller',
      isAhead: (one, other) => comparePriorities(one.value ?? null, other.value ?? null) < 0,
    },
  ],
]);

/**
 * Describes a take that passed over a value which no other operation can have taken. That value may be lost or only late, so the anomaly has
 * no name of its own. Null: there is no such take, or `model` is no container.
 */
export function containerAnomaly(history: NamedHistory, model: string): Anomaly | null {
  const order = orders.get(model);
  if (order === undefined) return null;
  const counted = history.operations.filter(({ type }) => type !== 'fail');
  // A user's model may have the name of a container, and other operations.
  const moves = orElse(() => counted.map((operation) => movedBy(operation, model)), []);
  const takes = new Map(moves.filter(({ isPut }) => !isPut).map(({ operation, value }) => [operation, value]));
  const puts = moves.filter(({ isPut }) => isPut);
  const answered = [...takes.keys()].filter(({ type }) => type === 'ok');
  return firstNamed(history, answered, (take) => {
    const value = takes.get(take);
    const gone = new Set([...takes].filter(([{ invokeIndex }]) => invokeIndex < endOf(take)).map(([, taken]) => taken));
    const [source, other] = puts.filter((put) => put.value === value);
    if (gone.has(undefined) || other !== undefined) return null;
    const isPassed = (put: Moved): boolean => value === null || (source !== undefined && order.isAhead(put, source));
    const passed = puts.find((put) => precedes(put.operation, take) && !gone.has(put.value) && isPassed(put));
    if (passed === undefined) return null;
    const [result, why] = value === null ? ['nothing', 'had been added'] : [valueText(value), order.why];
    return named(
      'Not linearizable',
      `: a ${take.f}${onNode(take)} returned ${result} from ${objectName(history.key, order.noun)}, although ${valueText(passed.value)} ${why} and had not been taken.`,
    );
  });
}

function movedBy(operation: Operation, model: string): Moved {
  const { input, output } = parseContainer(model, operation);
  return { operation, isPut: input.f === 'put', value: input.f === 'put' ? input.value : output };
}
