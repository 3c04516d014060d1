import type { OperationTable } from '../../history/operation-table.ts';
import { tableOfRecords } from '../../history/table-of-records.ts';

/** The table that `check` would parse from these lines. */
export function readBack(lines: readonly string[]): OperationTable {
  return tableOfRecords(
    lines.map((line): object => JSON.parse(line)),
    {},
  );
}
