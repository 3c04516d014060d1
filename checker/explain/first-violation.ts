import { onlyRows } from '../history/only-rows.ts';
import { endings, neverReturned, type OperationTable } from '../history/operation-table.ts';
import { operationOfRow } from '../history/table-rows.ts';
import { checkLinearizability } from '../linearizability/check-linearizability.ts';
import type { PartViolation } from '../linearizability/linearizability-result.ts';
import type { AnyModel } from '../models/model.ts';
import type { ExplainOptions } from './explain-linearizability.ts';

/** The share of the time for explanations that the search may use, and of that the share of one check. */
const shares = { ofSearch: 0.25, ofCheck: 0.25 } as const;

/**
 * The violations in the order of time, beginning with the first of the history. A decider reports any conflict of a part, but later ones
 * are often only consequences. So this bisects for the shortest beginning of the history that has no legal order.
 */
export function withFirstViolation(
  table: OperationTable,
  model: AnyModel | string,
  violations: readonly PartViolation[],
  { now, timeLimitMs }: Required<ExplainOptions>,
): readonly PartViolation[] {
  const sorted = violations.toSorted((one, other) => endOf(one, table) - endOf(other, table));
  let [first] = sorted;
  if (first === undefined || first.conflict.length === 0) return sorted;
  const deadlineMs = now() + timeLimitMs * shares.ofSearch;
  const limits = { now, timeLimitMs: timeLimitMs * shares.ofSearch * shares.ofCheck };
  let legalUpTo = -1;
  let illegalAt = Math.min(endOf(first, table), table.ret[first.conflict[0] ?? 0] ?? neverReturned);
  // Most often the known conflict is the first, which one check shows.
  for (let end = illegalAt - 1; end > legalUpTo && now() < deadlineMs; end = Math.floor((legalUpTo + illegalAt) / 2)) {
    const beginning = upTo(table, end);
    const found = checkLinearizability(beginning, model, limits).violations.find(
      ({ key, conflict }) => conflict.length > 0 && violations.some((known) => known.key === key),
    );
    if (found === undefined) legalUpTo = end;
    else {
      illegalAt = end;
      // A value that the beginning never writes may be written later.
      const why = found.conflict.length > 1 ? found.why : null;
      first = { ...found, why, operations: found.conflict.map((row) => operationOfRow(table, row)) };
    }
  }
  const { key } = first;
  return [first, ...sorted.filter((other) => other.key !== key)];
}

/** The position of the last return in the conflict. */
function endOf({ conflict }: PartViolation, { ret }: OperationTable): number {
  const returns = conflict.map((row) => ret[row] ?? neverReturned).filter((position) => position !== neverReturned);
  return returns.length === 0 ? neverReturned : returns.reduce((last, position) => Math.max(last, position));
}

/** The history as it was at a position. Its rows keep their numbers. */
function upTo(table: OperationTable, end: number): OperationTable {
  const rows: number[] = [];
  while (rows.length < table.size && (table.call[rows.length] ?? 0) <= end) rows.push(rows.length);
  const beginning = onlyRows(table, rows);
  for (const row of rows) {
    if ((table.ret[row] ?? 0) <= end || table.type[row] !== endings.indexOf('ok')) continue;
    beginning.ret[row] = neverReturned;
    beginning.type[row] = endings.indexOf('info');
    beginning.output[row] = -1;
  }
  return beginning;
}
