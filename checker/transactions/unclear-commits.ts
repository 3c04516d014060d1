import { ModelError } from '../models/model.ts';
import type { Asked } from './transaction-question.ts';
import { microOperationKinds, none, ok, placeOf, type TransactionTable } from './transaction-table.ts';

/**
 * In a stated order of commits, each committed writer needs a place of its own. A transaction that only reads may share a place or have none,
 * and one of unknown outcome may have none. The search then tries all places that are left open.
 * @throws ModelError if the order is not clear, or if the model has no order of commits
 */
export function refuseUnclearCommits({ operations, kind, start }: TransactionTable, { level, model }: Asked): void {
  const { commit, type } = operations;
  if (commit === undefined) return;
  if (level === undefined)
    throw new ModelError(
      `an order of commits cannot be checked at ${model}; ask for read-committed or a stronger level`,
    );
  const writerAt = new Map<number, number>();
  for (const [row, place] of commit.entries()) {
    if (!kind.subarray(start[row], start[row + 1]).includes(microOperationKinds.write)) continue;
    const other = writerAt.get(place);
    if (place === none && type[row] === ok)
      throw new ModelError(
        `${placeOf(operations, row)}: this transaction wrote and committed, but its completion has no place in the order of commits. Record one, or leave out the field commit of --fields`,
      );
    if (other !== undefined)
      throw new ModelError(
        `${placeOf(operations, row)}: this transaction has the same place in the order of commits as ${placeOf(operations, other)}, and both write. Record numbers that differ, or leave out the field commit of --fields`,
      );
    if (place !== none) writerAt.set(place, row);
  }
}
