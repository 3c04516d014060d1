import { onlyRows } from '../history/only-rows.ts';
import type { OperationTable } from '../history/operation-table.ts';
import { checkLinearizability } from '../linearizability/check-linearizability.ts';
import type { AnyModel } from '../models/model.ts';

/** A part of a history that has no legal order, and is to be explained. */
export type PartAtFault = Readonly<{
  table: OperationTable;
  part: Int32Array;
  model: AnyModel;
  /** The rows that the decider reported, starting with the misfit. */
  conflict: readonly number[];
}>;

/** The clock, and the deadline at which the best result so far is used. */
export type ExplainLimits = Readonly<{ now: () => number; deadlineMs: number }>;

/** Whether these operations alone have no legal order, as far as the time limit allows checking. */
export function isIllegal(
  rows: readonly number[],
  { table, model }: Pick<PartAtFault, 'table' | 'model'>,
  { now, deadlineMs }: ExplainLimits,
): boolean {
  const timeLimitMs = Math.max(100, deadlineMs - now());
  return checkLinearizability(onlyRows(table, rows), model, { now, timeLimitMs }).kind === 'invalid';
}

/** The place in `rows` of the operation that a decider has shown to fit nowhere; -1 if there is no time to find one. */
export function misfitAmong(
  rows: readonly number[],
  { table, model, conflict }: Omit<PartAtFault, 'part'>,
  { now, deadlineMs }: ExplainLimits,
): number {
  const known = rows.indexOf(conflict[0] ?? -1);
  if (known !== -1) return known;
  const timeLimitMs = Math.max(100, deadlineMs - now());
  return checkLinearizability(onlyRows(table, rows), model, { now, timeLimitMs }).violations[0]?.conflict[0] ?? -1;
}
