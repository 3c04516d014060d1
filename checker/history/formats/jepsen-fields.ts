import { isObject, itemsOf } from '#foundation';
import type { JsonRecord } from '../fields/record-fields.ts';
import { isTransaction } from '../transaction-answer.ts';

/**
 * Some workloads of Jepsen and Maelstrom keep facts that decide the verdict in further fields of an event. A table has no columns for them,
 * so they move into the value:
 *
 * - an `assign` with `:seek-to-beginning?` gets the value `{ keys, seek: true }`;
 * - a poll with a `:rebalance-log` becomes `['poll', messages, rebalancedKeys]`;
 * - after a `broadcast`, the invocation of a `read` with `:final?` gets the value `{ final: true }`.
 */
export class JepsenFields {
  #hasBroadcasts = false;

  /** Returns the same object if the record has no such field. */
  moved(record: JsonRecord): JsonRecord {
    const { f, value } = record;
    switch (f) {
      case 'broadcast':
        this.#hasBroadcasts = true;
        return record;
      case 'assign':
        return replaced(record, 'seek-to-beginning?', (seek) => (seek === true ? { keys: value, seek } : value));
      case 'poll':
      case 'txn':
        return replaced(record, 'rebalance-log', (events) => withRebalances(value, events));
      case 'read':
        if (!this.#hasBroadcasts) return record;
        return replaced(record, 'final?' in record ? 'final?' : 'final', (final) =>
          final === true && record['type'] === 'invoke' ? { final } : value,
        );
      default:
        return record;
    }
  }
}

function replaced(record: JsonRecord, field: string, valueFor: (content: unknown) => unknown): JsonRecord {
  if (!(field in record)) return record;
  const { [field]: content, ...rest } = record;
  return { ...rest, value: valueFor(content) };
}

function withRebalances(value: unknown, events: unknown): unknown {
  const keys = itemsOf(events).flatMap((event) => itemsOf(isObject(event) ? event['keys'] : null));
  if (!isTransaction(value) || keys.length === 0) return value;
  return value.map((micro) => (micro[0] === 'poll' && micro.length === 2 ? [...micro, keys] : micro));
}
