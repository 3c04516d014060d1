import { orElse } from '#foundation';
import { functionKind } from './history/fields/function-kinds.ts';
import type { OperationTable } from './history/operation-table.ts';
import { attemptOf } from './linearizability/attempt-of.ts';
import { canonicalJson, outsideJson } from './models/json.ts';
import { type AnyModel, type Attempt, ModelError } from './models/model.ts';
import { isAsking } from './unchecked-result.ts';

/** A read that only a user's model knows as one. Without `observes`, that is an operation that leaves the state alone and can have a wrong result. */
export function isOwnRead(model: AnyModel, attempt: Attempt): boolean {
  if (functionKind(attempt.f) !== 'other') return false;
  return orElse(() => {
    const { input, output } = model.parse(attempt);
    if (model.observes !== undefined) return model.observes(input);
    const next = model.step(model.initial, input, undefined);
    const isReadOnly = next !== null && model.key(next) === model.key(model.initial);
    return isReadOnly && model.step(model.initial, input, [output, output]) === null;
  }, false);
}

/**
 * A read without a result is always legal, so a `parse` that takes results from a wrong field would pass every history.
 * @throws ModelError if reads have results, and `parse` passes none of them on
 */
export function refuseLostResults(table: OperationTable, model: AnyModel): void {
  let lost: Attempt | null = null;
  for (let row = 0; row < table.size; row += 1) {
    const attempt = attemptOf(table, row);
    if (attempt.type !== 'ok' || (attempt.output ?? null) === null) continue;
    // A result that repeats the request, as in the `take` of a semaphore, says nothing new.
    if (table.output[row] === table.input[row] || !(isAsking(attempt.f, '') || isOwnRead(model, attempt))) continue;
    const parsed = model.parse(attempt);
    if (parsed.output !== undefined || outsideJson(parsed) !== null) return;
    const isSame = (output: unknown): boolean =>
      canonicalJson(model.parse({ ...attempt, output })) === canonicalJson(parsed);
    if (!orElse(() => [null, true, false].every(isSame), false)) return;
    lost ??= attempt;
  }
  if (lost !== null)
    throw new ModelError(
      `op ${lost.invokeIndex}: \`parse\` of the ${model.name} model returned undefined as the output of every ${lost.f}, so no result was checked. Take it from the field \`output\` of the operation.`,
    );
}
