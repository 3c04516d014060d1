import type { Op } from '#checker';
import type { PlannedOp, Receipt } from '#interfaces';
import { type ReceiptCount } from '#interfaces';
import { accessOf } from '#workloads';

/** Counts the receipts of a run beside the outcomes in its history, so that the judge can compare them. */
export class Receipts {
  /** By node. A node has only a few different rows, so a search is faster than making a key for each operation. */
  readonly #counts = new Map<string, Counting[]>();

  /** In the order of their first operations. */
  get all(): readonly ReceiptCount[] {
    return [...this.#counts.values()]
      .flat()
      .map((row) => ({ ...row }))
      .toSorted((one, other) => one.first - other.first);
  }

  /** `recorded`: the line that ended `op`. */
  add(op: PlannedOp, { node = '', type, index }: Op, receipt: Receipt | null): void {
    const kind = op.rules?.refusedBy === 'value' ? 'cas' : accessOf(op).writes ? 'write' : 'read';
    const rows = this.#counts.get(node) ?? [];
    const known = rows.find((row) => row.kind === kind && row.type === type && isSameReceipt(row.receipt, receipt));
    if (known === undefined) this.#counts.set(node, [...rows, { node, kind, type, receipt, first: index, count: 1 }]);
    else known.count += 1;
  }
}

type Counting = Omit<ReceiptCount, 'count'> & { count: number };

function isSameReceipt(one: Receipt | null, other: Receipt | null): boolean {
  if (one === null || other === null) return one === other;
  return (
    one.node === other.node &&
    one.isPassedOn === other.isPassedOn &&
    one.answers.length === other.answers.length &&
    one.answers.every((answer, place) => answer === other.answers[place])
  );
}
