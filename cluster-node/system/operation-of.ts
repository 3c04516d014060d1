import { type KeyValueOperation, parseAnyTransaction, type Scalar } from '#cluster-node';
import { invariant } from '#foundation';
import type { Attempt } from '#interfaces';
import { isScalar } from './client-outcome.ts';
import { asTransaction } from './data-types.ts';

/** An attempt as an operation of the node's protocol. @throws InvariantViolation when no workload has such an attempt */
export function operationOf(attempt: Attempt): KeyValueOperation {
  const { f, key, value } = attempt;
  const transaction = asTransaction(attempt);
  if (transaction !== null) return { f: 'txn', micros: transaction.micros(attempt) };
  if (f === 'txn') {
    const parsed = parseAnyTransaction(value);
    invariant(parsed.kind === 'transaction', 'a transaction is within the limits of the node', { value, parsed });
    return { f, micros: parsed.micros };
  }
  invariant(key !== undefined, 'an operation on a register has a key', { f });
  if (f === 'read') return { f, key };
  if (f === 'write') return { f, key, value: scalar(value) };
  invariant(f === 'cas' && Array.isArray(value), 'an operation is read, write, cas or txn', { f, value });
  const [from, to]: readonly unknown[] = value;
  return { f: 'cas', key, from: scalar(from), to: scalar(to) };
}

function scalar(value: unknown): Scalar {
  invariant(isScalar(value), 'registers hold JSON scalars', { value });
  return value;
}
