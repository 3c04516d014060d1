import { firstWhere } from '#foundation';
import { onlyRows, rowsOfKeys } from '../history/only-rows.ts';
import type { OperationTable } from '../history/operation-table.ts';
import type { PartViolation } from '../linearizability/linearizability-result.ts';
import { partsByModel } from '../linearizability/partitions.ts';
import type { AnyModel } from '../models/model.ts';

/** The parts of a history that have violations, as a history of their own. */
export type FaultyParts = Readonly<{
  table: OperationTable;
  /** Their conflicts are rows of `table`. */
  violations: readonly PartViolation[];
  /** The same violation, with the rows of the whole history. */
  inWhole: (violation: PartViolation) => PartViolation;
}>;

/** Parts are independent, so the others explain nothing. Without them, an explanation costs the same in a history of any size. */
export function faultyParts(whole: OperationTable, model: AnyModel, found: readonly PartViolation[]): FaultyParts {
  const keys = new Set(found.map(({ key }) => key));
  const rows = model.partition
    ? Int32Array.from(partsByModel(whole, model).flatMap((part) => (keys.has(part.key) ? [...part.rows] : []))).sort()
    : rowsOfKeys(whole, (key) => keys.has(key));
  const moved = (violation: PartViolation, move: (row: number) => number): PartViolation => ({
    ...violation,
    conflict: violation.conflict.map(move),
  });
  const placeOf = (row: number): number => firstWhere(0, rows.length, (place) => (rows[place] ?? 0) >= row);
  return {
    table: onlyRows(whole, rows),
    violations: found.map((violation) => moved(violation, placeOf)),
    inWhole: (violation) => moved(violation, (place) => rows[place] ?? 0),
  };
}
