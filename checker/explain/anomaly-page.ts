import { htmlPage, htmlRow, markup, styleOf, trusted, wideTable } from '#foundation';
import { contents, cycleSvg, header } from './cycle-svg.ts';
import type { TransactionsExplanation } from './explain-transactions.ts';
import { endRows, withLeftOutNote } from './left-out.ts';
import { transactionsHeadline } from './transactions-headline.ts';

/** Renders a transaction anomaly as a self-contained page: the cycle as a diagram and as text, and every transaction. */
export function anomalyPage(explanation: TransactionsExplanation, heading?: string): string {
  const { anomaly, model, transactions, transactionCount, sentences, cycle } = explanation;
  const lead =
    cycle.length > 0
      ? 'Each transaction has to come before the next, and the last one before the first, so no order is possible.'
      : 'These transactions alone show the anomaly.';
  const rows = transactions.map((transaction) => {
    const why = transaction.role === 'blamed' ? 'cannot be left out' : 'wrote a value that another one read';
    return htmlRow([header(transaction), contents(transaction), why]);
  });
  return htmlPage(
    { title: `${anomaly} in ${model}`, style: styleOf('explanation') },
    withLeftOutNote(markup`<h1>${heading ?? `${anomaly} (${model})`}</h1>
<p class="lead">${transactionsHeadline(explanation)}</p>
<p>${lead}</p>
<div class="scroll">${trusted(cycleSvg(explanation))}</div>
<ol>${sentences.map((sentence) => markup`<li>${sentence}</li>`)}</ol>
<p>${transactions.length} of ${transactionCount} transactions.</p>
${wideTable(['Transaction', 'Micro-operations', 'Role'], endRows(rows), 'Transactions')}`),
  );
}
