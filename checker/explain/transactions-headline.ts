import { operationText } from '../linearizability/operation-text.ts';
import type { TransactionsExplanation } from './explain-transactions.ts';
import { shortened } from './shortened.ts';

/** The maximum length of the text of a transaction's micro-operations. */
const contentLengthMax = 160;

/** The first sentence about transactions that break their consistency model: the anomaly, and the transactions that show it. */
export function transactionsHeadline({ anomaly, transactions }: TransactionsExplanation): string {
  const blamed = transactions
    .filter(({ role }) => role === 'blamed')
    .map((transaction) => {
      const content = JSON.stringify(transaction.output ?? transaction.input) ?? 'a transaction';
      return operationText(shortened(content, contentLengthMax), transaction);
    });
  if (blamed.length === 1) return `${anomaly}: ${blamed.join('')} is invalid on its own.`;
  return `${anomaly}: ${blamed.slice(0, -1).join(', ')} and ${blamed.at(-1)} contradict each other.`;
}
