import { operationText } from '../linearizability/operation-text.ts';
import { type Doubt, untried } from './doubt.ts';
import { functionKind } from './fields/function-kinds.ts';
import { endings, type OperationTable } from './operation-table.ts';
import { operationOfRow } from './table-rows.ts';

/**
 * The doubt about the operations without a key in a table with keys; null if none of them matters. Such an operation may belong to any object.
 * Reads can only add a violation, and writes may also explain one. An operation that did not end in `ok` cannot add one.
 */
export function missingKeysDoubt(table: OperationTable): Doubt | null {
  const rows = rowsWithoutKey(table);
  const [first] = rows;
  if (first === undefined) return null;
  const operation = operationOfRow(table, first);
  const more = rows.length === 1 ? '' : ` (and ${rows.length - 1} more)`;
  const group = new Uint8Array(table.size);
  for (const row of rows) group[row] = 1;
  return {
    question: `operation ${first + 1}, ${operationText(`a ${operation.f}`, operation)}, has no key${more}, and others have one. The verdict could depend on it. Give each operation a key. If one covers several keys, write your own model with a \`partition\`, such as () => 'all'`,
    about: 'keys',
    ifValid: rows.some((row) => endings[table.type[row] ?? 0] === 'ok') ? untried : [],
    ifInvalid: rows.every((row) => isRead(table, row))
      ? [{ kind: 'outcome', group, groups: [1], type: 'info' }]
      : untried,
  };
}

/** The operations without a key that have seen something or may have had an effect. */
export function rowsWithoutKey(table: OperationTable): readonly number[] {
  const rows: number[] = [];
  for (let row = table.key.indexOf(-1); row !== -1; row = table.key.indexOf(-1, row + 1))
    if (!isIdle(table, row)) rows.push(row);
  return rows;
}

/** Whether an operation has failed, or is a read without an answer. */
export function isIdle(table: OperationTable, row: number): boolean {
  const ending = endings[table.type[row] ?? 0];
  return ending === 'fail' || (ending === 'info' && isRead(table, row));
}

function isRead({ functions, f }: OperationTable, row: number): boolean {
  return functionKind(functions[f[row] ?? 0] ?? '') === 'read';
}
