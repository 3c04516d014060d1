import type { Op } from '#checker';
import type { PlannedOp, Receipt } from '#ports';
import { accessOf } from '#workloads';

/**
 * Operations that have the same line in the history and the same receipt. `first`: the index of the first one. `kind` is `cas` for all
 * operations that expect a value. Receipt null: there was none.
 */
export type ReceiptCount = Readonly<{
  node: string;
  kind: 'read' | 'write' | 'cas';
  type: Op['type'];
  receipt: Receipt | null;
  first: number;
  count: number;
}>;

/** Counts the receipts of a run beside the outcomes in its history, so that the judge can compare them. */
export class Receipts {
  readonly #counts = new Map<string, ReceiptCount>();

  get all(): readonly ReceiptCount[] {
    return [...this.#counts.values()];
  }

  /** `recorded`: the line that ended `op`. */
  add(op: PlannedOp, { node = '', type, index }: Op, receipt: Receipt | null): void {
    const kind = op.rules?.refusedBy === 'value' ? 'cas' : accessOf(op).writes ? 'write' : 'read';
    const row = { node, kind, type, receipt } as const;
    const key = JSON.stringify(row);
    const { first = index, count = 0 } = this.#counts.get(key) ?? {};
    this.#counts.set(key, { ...row, first, count: count + 1 });
  }
}
