import { htmlPage, htmlRow, type Markup, markup, styleOf, wideTable } from '#foundation';
import type { LinearizabilityExplanation } from './explain-linearizability.ts';
import { explanationSentences } from './explanation-sentences.ts';
import { headline } from './headline.ts';
import { endRows, withLeftOutNote } from './left-out.ts';
import type { PartialOrder } from './partial-orders.ts';
import { processName } from './timeline-layout.ts';
import { timelineWithOrders } from './timeline-svg.ts';

/**
 * Renders a violation as a self-contained page without scripts: the timeline, a choice of the longest legal orders
 * (radio buttons, for keyboard access), each order with its states, and every operation.
 */
export function violationPage(explanations: readonly LinearizabilityExplanation[], heading?: string): string {
  const sections = explanations.map((explanation, number) =>
    section(explanation, `part-${number}`, number === 0 ? heading : undefined),
  );
  const rules = explanations.flatMap(({ orders }, part) =>
    orders.map((_, number) => {
      const chosen = `#part-${part}:has(#part-${part}-${number}:checked) .order-${number}`;
      return `${chosen}{display:revert}`;
    }),
  );
  const style = [styleOf('explanation', 'timeline'), ...rules].join('\n');
  return htmlPage({ title: 'Not linearizable', style }, withLeftOutNote(markup`${sections}`));
}

function section(explanation: LinearizabilityExplanation, id: string, heading: string | undefined): Markup {
  const { model, orders } = explanation;
  const [why, size] = explanationSentences(explanation).sentences;
  const choices = orders.map((order, number) => {
    const checked = number === 0 ? ' checked' : '';
    return markup`<label><input type="radio" name="${id}" id="${id}-${number}"${checked}> ${orderName(order, number, explanation)}</label>`;
  });
  return markup`<section id="${id}">
<h1>${heading ?? `Not linearizable as ${model}`}</h1>
<p class="lead">${headline(explanation)}</p>
<p>${why ?? ''}</p>
${choices.length > 1 ? markup`<fieldset><legend>Longest legal orders</legend>${choices}</fieldset>` : markup`<div hidden>${choices}</div>`}
<div class="scroll">${timelineWithOrders(explanation)}</div>
<p class="legend">${legend}</p>
<p>${size ?? ''}</p>
${orders.map((order, number) => orderTable(order, number, explanation))}
${operationsTable(explanation)}
</section>`;
}

const legend =
  'Time runs to the right; each box is one operation from its invocation to its return, and it took effect at one moment ' +
  'within the box. Numbers show one legal order of those moments, as far as it goes. The red operation would have to come next, but fits at ' +
  'no point in that order. A box that stays open ended in an error or never returned, so it may take effect at any later time. A dotted box marks an operation whose value another one read.';

function orderName(
  { steps, misfit }: PartialOrder,
  number: number,
  { operations }: LinearizabilityExplanation,
): string {
  return `Order ${number + 1}: ${steps.length} of ${operations.length} operations, then ${operations[misfit]?.label ?? ''} fails`;
}

function orderTable(
  { steps, misfit, trials }: PartialOrder,
  number: number,
  { operations }: LinearizabilityExplanation,
): Markup {
  const code = (state: string): Markup => markup`<code>${state}</code>`;
  const rows = steps.map(({ operation, before, after }, place) =>
    htmlRow([place + 1, operations[operation]?.label ?? '', code(before), code(after)]),
  );
  const tried = trials.map(({ afterSteps, state, spoiledStep }) => {
    const where = afterSteps === 0 ? 'at the beginning' : `after step ${afterSteps}`;
    const why =
      spoiledStep === undefined
        ? `not legal (tried ${where})`
        : `legal ${where}, but then step ${spoiledStep + 1} fails`;
    return htmlRow(['✗', operations[misfit]?.label ?? '', code(state), why], 'wrong');
  });
  const head = ['Step', 'Operation', 'State before', 'State after'];
  return markup`<div class="order order-${number}">${wideTable(head, [...endRows(rows), ...endRows(tried)], `Order ${number + 1} and its states`)}</div>`;
}

function operationsTable({ operations, proof, isMinimal }: LinearizabilityExplanation): Markup {
  const blamed = isMinimal && proof !== 'observers' ? 'cannot be left out' : 'may be needed';
  const rows = operations.map((operation) => {
    const { label, invokeIndex, completeIndex, invokeNs, completeNs, type, error, role } = operation;
    const time = (position: number | null, ns: number | null): string =>
      position === null ? 'never' : `${position}${ns === null || ns === position ? '' : ` (${ns} ns)`}`;
    return htmlRow([
      label,
      processName(operation),
      time(invokeIndex, invokeNs === invokeIndex ? null : invokeNs),
      time(completeIndex, invokeNs === invokeIndex ? null : completeNs),
      type,
      error ?? '',
      role === 'blamed' ? blamed : 'wrote a value that was read',
    ]);
  });
  const heads = ['Operation', 'Process', 'Invoked at position', 'Returned at position', 'Ended', 'Error', 'Role'];
  return wideTable(heads, endRows(rows), 'Operations');
}
