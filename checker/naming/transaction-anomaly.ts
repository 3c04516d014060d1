import { isObject, itemsOf } from '#foundation';
import type { Operation } from '../history/operation.ts';
import { hindrances } from '../transactions/check-transactions.ts';
import { cycleAnomaly, lostAppend } from './cycle-anomaly.ts';
import { type Anomaly, named, objectName, onNode, valueText } from './words.ts';

type Example = Readonly<Record<string, unknown>>;

/** Anomalies that need no cycle to be understood come first. Those that need real time or sessions come last. */
const plainest = ['garbage-read', 'G1a', 'duplicate-elements', 'future-read', 'lost-update'];

/** Names the plainest of the anomalies in the `details` of a verdict on transactions. */
export function transactionAnomaly(
  operations: readonly Operation[],
  details: unknown,
  model: 'list-append' | 'rw-register',
): Anomaly | null {
  const found = examplesIn(details).toSorted((one, other) => rankOf(one.type) - rankOf(other.type));
  for (const { type, example } of found) {
    if ('contradictsStatedOrder' in example)
      return named(
        'Wrong order of commits',
        `: the order that the history states cannot explain the transactions (${type}).`,
      );
    const anomaly =
      'steps' in example && /^G[-012]/.test(type)
        ? cycleAnomaly(operations, example, { type, isList: model === 'list-append' })
        : withoutCycle(operations, type, example);
    if (anomaly !== null) return anomaly;
  }
  const first = found.find(({ type }) => !hindrances.has(type));
  return first === undefined
    ? null
    : named('Isolation anomaly', ` (${first.type}): no allowed order of the transactions explains their results.`);
}

function rankOf(type: string): number {
  if (plainest.includes(type)) return plainest.indexOf(type);
  return plainest.length + (/-(?:realtime|process)$/.test(type) ? 1 : 0);
}

/** The examples of each anomaly, the shortest cycle first. */
function examplesIn(details: unknown): readonly Readonly<{ type: string; example: Example }>[] {
  const anomalies = isObject(details) ? details['anomalies'] : null;
  if (!isObject(anomalies)) return [];
  return Object.entries(anomalies).flatMap(([type, examples]) =>
    itemsOf(examples)
      .filter(isObject)
      .toSorted((one, other) => itemsOf(one['steps']).length - itemsOf(other['steps']).length)
      .map((example) => ({ type, example })),
  );
}

function withoutCycle(operations: readonly Operation[], type: string, example: Example): Anomaly | null {
  const onNodeOf = (shown: unknown): string => {
    const operation = isObject(shown) ? operations[Number(shown['row'])] : undefined;
    return operation === undefined ? '' : onNode(operation);
  };
  const [, key = example['key'], read] = itemsOf(example['mop']);
  const name = objectName(key, 'key');
  const at = onNodeOf(example['op']);
  const seen =
    Array.isArray(read) && 'element' in example
      ? `${name} contained ${valueText(example['element'])}`
      : `${name} was ${valueText(read ?? example['element'])}`;
  switch (type) {
    case 'garbage-read':
      return named('Value from nowhere', `${at}: ${seen}, although no transaction wrote it.`);
    case 'G1a':
      return named('Read of a failed write', `${at}: ${seen}, although the transaction that wrote it failed (G1a).`);
    case 'G1b':
      return named('Intermediate read', `${at}: ${seen}, without the later write of the same transaction (G1b).`);
    case 'duplicate-elements':
      return named(
        'Duplicate',
        `${at}: ${name} contained an element more than once, although it was appended only once.`,
      );
    case 'future-read':
      return named('Read from the future', `${at}: a transaction read a value of ${name} before it wrote that value.`);
    case 'internal':
      return named(
        'Internal inconsistency',
        `${at}: a transaction's read of ${name} contradicts its own earlier reads or writes.`,
      );
    case 'torn-appends':
      return named(
        'Torn write',
        `${at}: ${name} had the appends of one transaction only in part, or in another order.`,
      );
    case 'dirty-update':
      return named('Dirty update', `: a committed write to ${name} builds on the write of a failed transaction.`);
    case 'lost-update': {
      const [one = '', other = ''] = itemsOf(example['txns']).map(onNodeOf);
      const nodes = one === other ? one : `,${one} and${other},`;
      return named('Lost update', `: two transactions${nodes} read the same version of ${name}, and both wrote to it.`);
    }
    case 'incompatible-order':
      return (
        lostAppend(operations, key) ??
        named('Diverging reads', `: two reads of ${name} returned lists of which neither begins with the other.`)
      );
    default:
      return null;
  }
}
