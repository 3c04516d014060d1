import type { Operation } from '../history/operation.ts';
import type { OperationTable } from '../history/operation-table.ts';
import { operationOfRow } from '../history/table-rows.ts';
import { canonicalJson } from '../models/json.ts';
import type { VerdictKind } from '../verdict.ts';

/**
 * The verdict of a plain checker, with the same result fields as the matching Jepsen checker (in camel case where Jepsen
 * has hyphens). `error` says why the verdict is `unknown`, and `note` what the checker has left out.
 */
export type PlainResult<Facts> = Readonly<{ kind: VerdictKind; error?: string; note?: string }> & Readonly<Facts>;

/** The operations of a table as objects, in the order of their invocations. */
export function operationsOf(table: OperationTable): readonly Operation[] {
  return Array.from({ length: table.size }, (_, row) => operationOfRow(table, row));
}

/** The position at which an operation completed; infinity if that is unknown. */
export function endOf({ completeIndex }: Operation): number {
  return completeIndex ?? Number.POSITIVE_INFINITY;
}

/** A canonical string: equal JSON values give the same string, in whichever order their fields are. */
export function nameOf(value: unknown): string {
  const text = JSON.stringify(value) ?? 'null';
  return typeof value === 'object' && text.includes('{') ? canonicalJson(JSON.parse(text)) : text;
}

/** The number of occurrences of each value, by name. */
export function countsOf(values: readonly unknown[]): ReadonlyMap<string, number> {
  const counts = new Map<string, number>();
  for (const value of values) counts.set(nameOf(value), (counts.get(nameOf(value)) ?? 0) + 1);
  return counts;
}
