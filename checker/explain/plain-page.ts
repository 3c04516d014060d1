import { escapedXml } from '#foundation';
import type { PlainExplanation } from './explain-plainly.ts';
import { minimalHistory } from './minimal-history.ts';
import { htmlPage } from './page.ts';

/** Renders a plain checker's findings as a self-contained page with the sentences and the operations. */
export function plainPage(
  { model, operationCount, operations, sentences }: PlainExplanation,
  heading?: string,
): string {
  const rows = operations.map(({ process, f, key, input, output, type }) => {
    const words = [String(process), key === null ? '' : String(key), f, json(input), json(output), type];
    return `<tr>${words.map((word) => `<td>${escapedXml(word)}</td>`).join('')}</tr>`;
  });
  const heads = ['Process', 'Key', 'Function', 'Asked', 'Answered', 'Ended in'];
  return htmlPage(
    `a violation of ${model}`,
    '',
    [
      `<h1>${escapedXml(heading ?? `Violation of the ${model} model`)}</h1>`,
      `<p class="lead">${operations.length} of ${operationCount} operations are enough to show the violation.</p>`,
      `<ul>${sentences.map((sentence) => `<li>${escapedXml(sentence)}</li>`).join('\n')}</ul>`,
      `<table><caption>Operations, in the order of their invocations</caption><thead><tr>${heads.map((head) => `<th>${head}</th>`).join('')}</tr></thead><tbody>${rows.join('\n')}</tbody></table>`,
      `<details><summary>As a history</summary><pre>${escapedXml(minimalHistory(operations).join(''))}</pre></details>`,
    ].join('\n'),
  );
}

function json(value: unknown): string {
  return value === undefined || value === null ? '' : JSON.stringify(value);
}
