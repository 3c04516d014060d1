import { orElse } from '#foundation';
import type { Doubt } from './history/doubt.ts';
import { functionKind } from './history/fields/function-kinds.ts';
import type { OperationTable } from './history/operation-table.ts';
import { withKeylessWritesExcusing } from './keyless-writes.ts';
import { attemptOf } from './linearizability/attempt-of.ts';
import { canonicalJson } from './models/json.ts';
import type { AnyModel, Attempt } from './models/model.ts';
import { isOwnRead } from './own-reads.ts';

/** The doubts about a history that could change the verdict of `model`, or of registers at the level `consistency`. */
export function relevantDoubts(
  table: OperationTable,
  doubts: readonly Doubt[],
  model: AnyModel | string,
  consistency: string | undefined,
): readonly Doubt[] {
  if (typeof model === 'string') {
    const isLinearRegister = (model === 'register' || model === 'etcd-cas') && consistency === undefined;
    const isOrderOpen = doubts.some(({ ifInvalid }) => ifInvalid.some(({ kind }) => kind === 'order'));
    return doubts
      .filter(({ about }) => about !== 'unread' && (about !== 'values' || model !== 'mutex'))
      .map((doubt) =>
        doubt.about === 'keys' && isLinearRegister
          ? { ...doubt, ifInvalid: [withKeylessWritesExcusing(table, isOrderOpen)] }
          : doubt,
      );
  }
  return doubts.filter(({ about }) => {
    if (about === 'keys') return model.partition === undefined;
    if (about !== 'values' && about !== 'unread') return true;
    const answered = Array.from({ length: table.size }, (_, row) => attemptOf(table, row)).filter(
      ({ type }) => type === 'ok',
    );
    if (!answered.some((attempt) => usesValues(model, attempt))) return false;
    // The `put` and `take` of a semaphore have no values, but a read needs some.
    if (about === 'values') return table.functions.some((f) => functionKind(f) === 'read');
    // Reads with a usual name have more exact doubts.
    const reads = answered.filter((attempt) => isOwnRead(model, attempt));
    return (reads.length > 0 ? reads : answered).every(({ output }) => (output ?? null) === null);
  });
}

/** Whether `parse` gives something else if the operation has other values. */
function usesValues(model: AnyModel, attempt: Attempt): boolean {
  const parsed = (value: number): string => canonicalJson(model.parse({ ...attempt, input: value, output: value }));
  return orElse(() => parsed(0) !== parsed(1), true);
}
