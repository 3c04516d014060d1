import { endings, type OperationTable } from '../history/operation-table.ts';
import {
  type MicroOperation,
  microOperationAt,
  microOperationsOf,
  type TransactionTable,
} from './transaction-table.ts';

/** A transaction as it appears in results. */
export type ShownTransaction = Readonly<{
  /** Row of the operation table, from 0. */
  row: number;
  process: number;
  type: 'ok' | 'fail' | 'info';
  value: readonly MicroOperation[];
}>;

/** Converts transaction `t` to its form in results. */
export function shownTransaction(table: TransactionTable, t: number): ShownTransaction {
  const { operations } = table;
  return {
    row: t,
    process: operations.process[t] ?? 0,
    type: typeOf(operations, t),
    value: microOperationsOf(table, t),
  };
}

/** The micro-operation at `place` and its transaction, in their form in results. */
export function shownPlace(table: TransactionTable, place: number): AnomalyCase {
  return { op: shownTransaction(table, table.transaction[place] ?? 0), mop: microOperationAt(table, place) };
}

/** One case of an anomaly. Its fields depend on the type, as in Elle (see `docs/contributing/checker.md`). */
export type AnomalyCase = Readonly<Record<string, unknown>>;

/** Collects anomalies by type. Counts all cases and keeps at most `casesMax` of each. */
export class Findings {
  readonly #cases = new Map<string, AnomalyCase[]>();
  readonly #counts = new Map<string, number>();
  readonly #casesMax: number;

  constructor(casesMax: number = 1000) {
    this.#casesMax = casesMax;
  }

  /** Adds one case. `show` is called only if the case is kept. */
  add(type: string, show: () => AnomalyCase): void {
    const count = (this.#counts.get(type) ?? 0) + 1;
    this.#counts.set(type, count);
    if (count > this.#casesMax) return;
    const cases = this.#cases.get(type);
    if (cases) cases.push(show());
    else this.#cases.set(type, [show()]);
  }

  /** Forgets the cases of one type. */
  drop(type: string): void {
    this.#counts.delete(type);
    this.#cases.delete(type);
  }

  get types(): readonly string[] {
    return [...this.#counts.keys()].sort();
  }

  casesOf(type: string): readonly AnomalyCase[] {
    return this.#cases.get(type) ?? [];
  }

  countOf(type: string): number {
    return this.#counts.get(type) ?? 0;
  }
}

function typeOf({ type }: OperationTable, row: number): ShownTransaction['type'] {
  return endings[type[row] ?? 0] ?? 'info';
}
