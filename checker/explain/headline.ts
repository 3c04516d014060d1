import { operationText } from '../linearizability/operation-text.ts';
import { partName } from '../linearizability/part-name.ts';
import type { ExplainedOperation, LinearizabilityExplanation } from './explain-linearizability.ts';

/** The first sentence about a part that is not linearizable: the operation at fault and those that it contradicts. */
export function headline(explanation: LinearizabilityExplanation): string {
  return `${partName(explanation.key)} is not linearizable: ${contradiction(explanation)}.`;
}

function contradiction({ operations, culprit, proof, isMinimal }: LinearizabilityExplanation): string {
  const wrong = operations[culprit];
  if (wrong === undefined) return 'its operations have no legal order';
  const others = operations.filter((each) => each.role === 'blamed' && each !== wrong);
  if (proof !== 'core' || !isMinimal) {
    return `${text(wrong)} fits nowhere among the ${operations.length} operations that have no legal order`;
  }
  if (others.length === 0) return `${text(wrong)} is impossible, whatever the other operations did`;
  return `${text(wrong)} contradicts ${listed(others.map(text))}`;
}

function text(operation: ExplainedOperation): string {
  return operationText(operation.label, operation);
}

function listed(items: readonly string[]): string {
  return items.length < 2 ? items.join('') : `${items.slice(0, -1).join(', ')} and ${items.at(-1)}`;
}
