import { counted } from '#foundation';
import { operationText } from '../linearizability/operation-text.ts';
import type { ExplainedOperation, LinearizabilityExplanation } from './explain-linearizability.ts';

const namedMax = 12;

/** An explanation as text: sentences about the conflict and the omitted operations, and one line per operation. */
export type ExplanationInWords = Readonly<{ sentences: readonly string[]; operations: readonly string[] }>;

/** Formats an explanation for the terminal and for the top of a page. */
export function explanationSentences(explanation: LinearizabilityExplanation): ExplanationInWords {
  const { operations, orders, culprit } = explanation;
  const [order] = orders;
  const misfit = order && operations[order.misfit];
  const first = Math.max(0, culprit + 1 - namedMax);
  const more = operations.length - first - namedMax;
  return {
    sentences: [
      misfit ? misfitSentence(misfit, order, operations) : 'It has no legal order.',
      sizeSentence(explanation),
    ],
    operations: [
      ...(first > 0 ? [`… ${counted(first, 'earlier operation')}`] : []),
      ...operations.slice(first, first + namedMax).map(described),
      ...(more > 0 ? [`… and ${more} more`] : []),
    ],
  };
}

function misfitSentence(
  misfit: ExplainedOperation,
  { steps, trials }: LinearizabilityExplanation['orders'][number],
  operations: readonly ExplainedOperation[],
): string {
  const labels = steps.map(({ operation }) => operations[operation]?.label ?? '');
  const shown = labels.length > namedMax ? ['…', ...labels.slice(-namedMax)] : labels;
  const before = labels.length === 0 ? '' : ` after ${shown.join(', ')}`;
  const statesOf = (some: typeof trials): string => [...new Set(some.map(({ state }) => state))].join(' or ');
  const start = `${misfit.label} by process ${misfit.process} fits nowhere${before}`;
  const legal = trials.filter(({ spoiledStep }) => spoiledStep !== undefined);
  if (legal.length === 0) return `${start}: wherever real time allows it, the state is ${statesOf(trials)}.`;
  const refusing = statesOf(trials.filter(({ spoiledStep }) => spoiledStep === undefined));
  const spoiled = [...new Set(legal.map(({ spoiledStep = 0 }) => labels[spoiledStep]))].join(' or ');
  return `${start}: it is not legal in the state ${refusing}, and in the state ${statesOf(legal)} it would make ${spoiled} fail.`;
}

function sizeSentence({ operations, partSize, proof, isClosed, isMinimal }: LinearizabilityExplanation): string {
  const blamed = operations.filter(({ role }) => role === 'blamed').length;
  const these = `${counted(operations.length, 'operation')} of ${partSize} ${operations.length === 1 ? 'is' : 'are'} enough to show it`;
  switch (proof) {
    case 'core': {
      const origins = operations.length - blamed;
      const others =
        origins === 0 ? '' : ` (${blamed} that contradict each other, ${origins} that wrote the values read)`;
      const least = isMinimal ? ', and each conflicting operation is needed' : '; there was no time to shrink the set';
      const open = isClosed ? '' : ' The writers of some values are omitted for brevity.';
      return `${these}${others}; no other operation can explain ${operations.length === 1 ? 'it' : 'them'}${least}.${open}`;
    }
    case 'values':
      return `${these}: all operations on a value were omitted together, which cannot make a legal history illegal.`;
    case 'observers':
      return `${these}. Only read-only operations were omitted.`;
  }
}

function described(operation: ExplainedOperation): string {
  const text = operationText(operation.label, operation);
  return operation.role === 'origin' ? `${text}, which wrote a value that was read` : text;
}
