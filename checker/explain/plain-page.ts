import { htmlList, htmlPage, htmlRow, htmlTable, markup, styleOf } from '#foundation';
import type { PlainExplanation } from './explain-plainly.ts';
import { minimalHistory } from './minimal-history.ts';

/** Renders a plain checker's findings as a self-contained page with the sentences and the operations. */
export function plainPage(
  { model, operationCount, operations, sentences }: PlainExplanation,
  heading?: string,
): string {
  const rows = operations.map(({ process, f, key, input, output, type }) =>
    htmlRow([process, key, f, json(input), json(output), type]),
  );
  const head = ['Process', 'Key', 'Function', 'Asked', 'Answered', 'Ended in'];
  return htmlPage(
    { title: `a violation of ${model}`, style: styleOf('explanation') },
    markup`<h1>${heading ?? `Violation of the ${model} model`}</h1>
<p class="lead">${operations.length} of ${operationCount} operations are enough to show the violation.</p>
${htmlList(sentences)}
${htmlTable(head, rows, 'Operations, in the order of their invocations')}
<details><summary>As a history</summary><pre>${minimalHistory(operations).join('')}</pre></details>`,
  );
}

function json(value: unknown): string {
  return value === undefined || value === null ? '' : JSON.stringify(value);
}
