import type { OperationTable } from '../history/operation-table.ts';
import type { TransactionsResult } from './check-transactions.ts';
import { info, ok } from './transaction-table.ts';

const emptyGraph = 'empty-transaction-graph';

/**
 * Turns an `unknown` result into `valid` if the only reason was that no transaction depends on another, all outcomes
 * are known and some committed: every order is then legal. If any crashed or none committed, the result stays
 * `unknown`.
 */
export function withoutEmptyGraph({ type }: OperationTable, found: TransactionsResult): TransactionsResult {
  const isEmptyAlone = found.kind === 'unknown' && found.stopped === null && found.anomalyTypes.join() === emptyGraph;
  if (!isEmptyAlone || type.includes(info) || !type.includes(ok)) return found;
  return { ...found, kind: 'valid', anomalyTypes: [], anomalies: {}, counts: {} };
}
