import type { OperationTable } from '../history/operation-table.ts';
import { noDependencies, resultOf, searchCycles, type TransactionsResult } from './check-transactions.ts';
import { anomaliesForbiddenBy } from './consistency-models.ts';
import type { Effort } from './effort.ts';
import { Findings } from './findings.ts';
import { findMissedOwnWrites, findTornAppends } from './impossible-reads.ts';
import { areListsPrefixes, seesAtLeast } from './isolation-levels.ts';
import { type ListOrders, listOrders } from './list-orders.ts';
import { findRegisterAnomalies } from './register-anomalies.ts';
import type { Asked } from './transaction-question.ts';
import { several, type TransactionTable, transactionTable } from './transaction-table.ts';
import { refuseUnclearCommits } from './unclear-commits.ts';
import { withViolation } from './with-violation.ts';

/** `lists` is null for registers. `lacksCycles`: the model needs the search for cycles, which repeated values make impossible. */
export type Anomalies = Readonly<{
  result: TransactionsResult;
  table: TransactionTable;
  lists: ListOrders | null;
  lacksCycles: boolean;
}>;

/**
 * Finds the anomalies that need no search for an order: reads that are impossible by themselves, and cycles of the dependencies that the history
 * shows. It counts all their cases, and gives them the names that Elle does.
 * @throws TransactionError if the history does not consist of such transactions
 * @throws LimitReached if a limit comes before the history is read
 */
export function findAnomalies(operations: OperationTable, asked: Asked, effort: Effort): Anomalies {
  const { workload, model, level, hasRealTime, unwrittenReads, assumptions } = asked;
  const isOnLists = workload === 'list-append';
  const areSessions = !hasRealTime && !isOnLists && level !== undefined;
  const table = transactionTable(operations, workload, effort, areSessions ? 'several' : 'refused');
  refuseUnclearCommits(table, asked);
  effort.begin('versions');
  const lists = isOnLists ? listOrders(table, effort) : null;
  const anomalies = [
    ...(level !== undefined && seesAtLeast(level, 'atomic') ? ['internal'] : []),
    // The order of a list has to agree with the sessions. At the other levels, the order of commits sees to that.
    ...(level?.follows === 'session' && isOnLists && !areListsPrefixes(level)
      ? anomaliesForbiddenBy(['strong-session-read-committed'])
      : []),
  ];
  const options = { ...assumptions, workload, consistency: model, unwrittenReads, anomalies };
  // In sessions on registers, cycles show little, and would hide the weakest level that is broken.
  const needsCycles = !areSessions || level.name !== model || Object.values(assumptions).includes(true);
  const hasCycles = needsCycles && !table.writer.includes(several);
  const result = hasCycles
    ? searchCycles(table, lists, options, effort)
    : resultOf(new Findings(), options, noDependencies(operations));
  const found = { table, lists, lacksCycles: level?.name !== model && !hasCycles };
  if (result.kind === 'invalid') return { ...found, result: withViolation(result, new Findings(), [], asked) };
  if (level === undefined || result.stopped !== null) return { ...found, result };

  const findings = new Findings();
  if (lists !== null) findTornAppends(table, lists, findings);
  else if (!hasCycles) findRegisterAnomalies(table, unwrittenReads, findings);
  findings.drop('possible-initial-read');
  const weakest = findings.types.length > 0 ? 'read-committed' : 'monotonic-atomic-view';
  if (seesAtLeast(level, 'monotonic')) findMissedOwnWrites(table, lists?.seen ?? table.version, findings);
  return { ...found, result: findings.types.length === 0 ? result : withViolation(result, findings, [weakest], asked) };
}
