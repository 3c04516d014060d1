import { monotonicMs } from '../adapters/monotonic-ms.ts';
import type { Operation } from '../history/operation.ts';
import { neverReturned, type OperationTable } from '../history/operation-table.ts';
import { operationOfRow } from '../history/table-rows.ts';
import { attemptOf } from '../linearizability/attempt-of.ts';
import type { PartViolation } from '../linearizability/linearizability-result.ts';
import { partitions, partsByModel } from '../linearizability/partitions.ts';
import type { AnyModel } from '../models/model.ts';
import { modelNamed } from '../models/named-models.ts';
import { type MinimalPart, minimalPart } from './minimal-part.ts';
import { misfitAmong } from './part-at-fault.ts';
import { type PartialOrder, partialOrders } from './partial-orders.ts';
import { valuesOfRow } from './values-seen.ts';

/** The maximum number of orders shown. More would add no information. */
const ordersMax = 10;

/** An operation in an explanation, with the model's label for it, such as `read 3`. */
export type ExplainedOperation = Operation &
  Readonly<{
    label: string;
    /** `blamed`: needed to show the violation. `origin`: produced a value that another operation read. */
    role: 'blamed' | 'origin';
  }>;

/** Explains why a history is not linearizable, using a sub-history small enough to read. JSON-serializable. */
export type LinearizabilityExplanation = Readonly<{
  kind: 'linearizability';
  model: string;
  key: string | number | null;
  decider: string;
  /** The decider's reason as a phrase, if it gave one. */
  why: string | null;
  /** The total number of operations on the key. */
  partSize: number;
  /** The guarantee about the omitted operations (see `MinimalPart`). */
  proof: MinimalPart['proof'];
  isClosed: boolean;
  isMinimal: boolean;
  /** Operations that are illegal by themselves, in invocation order. */
  operations: readonly ExplainedOperation[];
  /** Index in `operations` of the operation at fault: the last of the conflicting operations that read something. -1: it is not known. */
  culprit: number;
  /**
   * The longest legal orders of the other operations, after which the culprit does not fit. Operations are given by
   * index.
   */
  orders: readonly PartialOrder[];
}>;

export type ExplainOptions = Readonly<{
  /** A monotonic clock in milliseconds. Default: the process clock. */
  now?: () => number;
  /** After this time, the best result so far is used. Default: 5000. */
  timeLimitMs?: number;
}>;

/**
 * Explains one non-linearizable part: finds a few operations that are illegal by themselves, and their longest legal
 * orders.
 * @throws ModelError if the model is unknown or does not support one of the operations
 */
export function explainLinearizability(
  table: OperationTable,
  modelOrName: AnyModel | string,
  violation: PartViolation,
  { now = monotonicMs, timeLimitMs = 5_000 }: ExplainOptions = {},
): LinearizabilityExplanation {
  const model = typeof modelOrName === 'string' ? modelNamed(modelOrName) : modelOrName;
  const { key, decider, why, conflict } = violation;
  const parts = model.partition ? partsByModel(table, model) : partitions(table);
  const part = parts.find((one) => one.key === key)?.rows ?? new Int32Array(0);
  const limits = { now, deadlineMs: now() + timeLimitMs };
  const { rows, core, proof, isClosed, isMinimal } = minimalPart({ table, part, model, conflict }, limits);
  const blamed = new Set(core.length === 0 ? rows : core);
  const places = [...rows.keys()].filter((place) => blamed.has(rows[place] ?? -1));
  const suspects = places.toSorted(
    (one, other) => suspicion(table, rows[other], model) - suspicion(table, rows[one], model),
  );
  const orders = partialOrders(table, rows, model, isClosed);
  // Only in a minimal set is every suspect a part of the conflict.
  const stuck = suspects.find((place) => orders.some(({ misfit }) => misfit === place));
  const needed = { core: stuck ?? suspects[0], values: stuck, observers: undefined }[proof];
  const culprit = (isMinimal ? needed : undefined) ?? misfitAmong(rows, { table, model, conflict }, limits);
  return {
    kind: 'linearizability',
    model: model.name,
    key,
    decider,
    why,
    partSize: part.length,
    proof,
    isClosed,
    isMinimal,
    operations: rows.map((row) => ({
      ...operationOfRow(table, row),
      label: labelOf(table, row, model),
      role: blamed.has(row) ? 'blamed' : 'origin',
    })),
    culprit,
    orders: orders.filter(({ misfit }) => misfit === culprit).slice(0, ordersMax),
  };
}

/**
 * How likely an engineer is to blame this operation out of a conflicting set. A write observes nothing. Among
 * operations that read something, the last to return is the one that saw a stale state.
 */
function suspicion(table: OperationTable, row: number | undefined, model: AnyModel): number {
  if (row === undefined) return -1;
  const returned = table.ret[row] ?? neverReturned;
  if (returned === neverReturned) return 0;
  const sees =
    model.observes?.(model.parse(attemptOf(table, row)).input) === true || valuesOfRow(table, row, model).seen.size > 0;
  return sees ? neverReturned + returned : returned;
}

function labelOf(table: OperationTable, row: number, model: AnyModel): string {
  const { input, output } = model.parse(attemptOf(table, row));
  return model.describe(input, output);
}
