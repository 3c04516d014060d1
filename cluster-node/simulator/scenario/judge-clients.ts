import {
  anomalySentence,
  anomalySentences,
  checkLinearizability,
  checkTransactions,
  type OperationTable,
  operationOfRow,
  TransactionError,
} from '#checker';
import type { ClientHistories } from './sim-clients.ts';

/** A client history that no correct system can produce. */
export type ClientObjection = Readonly<{ judge: 'linearizability' | 'transactions'; message: string }>;

/** Limit of the search for a valid order of one history. Beyond it there is no verdict. */
const memoryLimitBytes = 64 * 2 ** 20;

/**
 * Checks whether the client history has a valid order of register operations, and one of transactions. null: no
 * violation was found within the limit.
 */
export function judgeClients({ registers, transactions }: ClientHistories): ClientObjection | null {
  if (registers.size > 0) {
    const verdict = checkLinearizability(registers, 'register', { now: () => 0, memoryLimitBytes });
    if (verdict.kind === 'invalid') return { judge: 'linearizability', message: named(registers, verdict) };
  }
  return transactions.size > 0 ? objectionToTransactions(transactions) : null;
}

function objectionToTransactions(transactions: OperationTable): ClientObjection | null {
  try {
    const result = checkTransactions(transactions, { workload: 'list-append' });
    if (result.kind !== 'invalid') return null;
    const { anomalyTypes } = result;
    const [first = ''] = anomalyTypes;
    const example = anomalySentences([first], result).join(' ');
    const evidence = [`The transactions show ${anomalyTypes.join(', ')}.`, example];
    const verdict = { kind: 'invalid', model: 'list-append', evidence, details: result } as const;
    return { judge: 'transactions', message: named(transactions, verdict) };
  } catch (error) {
    if (!(error instanceof TransactionError)) throw error;
    // the requests were valid, so the invalid part must be an answer
    return { judge: 'transactions', message: `an answer does not match its request: ${error.message}` };
  }
}

/** The sentence that names the anomaly, followed by the evidence. */
function named(history: OperationTable, verdict: Parameters<typeof anomalySentence>[1] & { kind: 'invalid' }): string {
  const operations = Array.from({ length: history.size }, (_, row) => operationOfRow(history, row));
  return [anomalySentence(operations, verdict) ?? [], verdict.evidence].flat().join(' ');
}
