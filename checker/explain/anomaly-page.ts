import { escapedXml } from '#foundation';
import { contents, cycleSvg, header } from './cycle-svg.ts';
import type { TransactionsExplanation } from './explain-transactions.ts';
import { htmlPage } from './page.ts';
import { transactionsHeadline } from './transactions-headline.ts';

/**
 * Renders a transaction anomaly as a self-contained page: the cycle as a diagram and as text, and every transaction.
 *
 * ```ts
 * import { writeFile } from 'node:fs/promises';
 * import { anomalyPage, checkHistory, explainTransactions, tableOfTransactions } from 'ballotproof/checker';
 *
 * const table = tableOfTransactions([
 *   { process: 0, type: 'ok', value: [['append', 'x', 1]] },
 *   { process: 1, type: 'ok', value: [['r', 'x', null]] }, // began after the append was acknowledged
 * ]);
 * const question = {
 *   workload: 'list-append',
 *   consistency: 'strict-serializable',
 *   unwrittenReads: undefined,
 *   hasRealTime: true,
 * } as const;
 * const explanation = explainTransactions(table, checkHistory(table), question);
 * if (explanation) await writeFile('anomaly.html', anomalyPage(explanation));
 * ```
 */
export function anomalyPage(explanation: TransactionsExplanation, heading?: string): string {
  const { anomaly, model, transactions, transactionCount, sentences, cycle } = explanation;
  const lead =
    cycle.length > 0
      ? 'Each transaction has to come before the next, and the last one before the first, so no order is possible.'
      : 'These transactions alone show the anomaly.';
  const rows = transactions.map((transaction) => {
    const why = transaction.role === 'blamed' ? 'cannot be left out' : 'wrote a value that another one read';
    const cells = [header(transaction), contents(transaction), why];
    return `<tr>${cells.map((cell) => `<td>${escapedXml(cell)}</td>`).join('')}</tr>`;
  });
  return htmlPage(
    `${anomaly} in ${model}`,
    '',
    [
      `<h1>${escapedXml(heading ?? `${anomaly} (${model})`)}</h1>`,
      `<p class="lead">${escapedXml(transactionsHeadline(explanation))}</p>`,
      `<p>${lead}</p>`,
      `<div class="scroll">${cycleSvg(explanation)}</div>`,
      `<ol>${sentences.map((sentence) => `<li>${escapedXml(sentence)}</li>`).join('\n')}</ol>`,
      `<p>${transactions.length} of ${transactionCount} transactions.</p>`,
      `<table><caption>Transactions</caption><thead><tr><th>Transaction</th><th>Micro-operations</th><th>Role</th></tr></thead><tbody>${rows.join('\n')}</tbody></table>`,
    ].join('\n'),
  );
}
