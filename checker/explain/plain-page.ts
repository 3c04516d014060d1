import { abridged, htmlList, htmlPage, htmlRow, markup, styleOf, wideTable } from '#foundation';
import type { PlainExplanation } from './explain-plainly.ts';
import { endRows, leftOutMark, withLeftOutNote } from './left-out.ts';
import { minimalHistory } from './minimal-history.ts';

/** The page repeats a history of at most this many characters. */
const historyMax = 20_000;

/** Renders a plain checker's findings as a self-contained page with the sentences and the operations. */
export function plainPage(
  { model, operationCount, operations, sentences }: PlainExplanation,
  heading?: string,
): string {
  const rows = operations.map(({ process, f, key, input, output, type }) =>
    htmlRow([
      process,
      key,
      f,
      json(input),
      type === 'ok' && output === null && json(input) === '' ? 'null' : json(output),
      type,
    ]),
  );
  const head = ['Process', 'Key', 'Function', 'Asked', 'Answered', 'Ended in'];
  const history = minimalHistory(operations).join('');
  const isWhole = history.length <= historyMax && !history.includes(leftOutMark);
  return htmlPage(
    { title: `a violation of ${model}`, style: styleOf('explanation') },
    withLeftOutNote(markup`<h1>${heading ?? `Violation of the ${model} model`}</h1>
<p class="lead">${operations.length} of ${operationCount} operations are enough to show the violation.</p>
${htmlList(sentences)}
${wideTable(head, endRows(rows), 'Operations, in the order of their invocations')}
${isWhole && markup`<details><summary>As a history</summary><pre class="wrapped">${history}</pre></details>`}`),
  );
}

function json(value: unknown): string {
  return value === undefined || value === null ? '' : abridged(JSON.stringify(value));
}
