import { itemsOf } from '#foundation';
import type { Reading } from './history/doubt.ts';
import { rowsWithoutKey } from './history/missing-keys.ts';
import { endings, type OperationTable } from './history/operation-table.ts';
import { canonicalJson } from './models/json.ts';
import { ModelError } from './models/model.ts';
import { withUsualFunctions } from './usual-functions.ts';

/**
 * The reading of registers in which no result counts that a write without a key could explain, whichever register it wrote. A violation that
 * remains is certain. A write that lacks its value too may explain every later result. `isOrderOpen`: the events may be in another order.
 */
export function withKeylessWritesExcusing(given: OperationTable, isOrderOpen: boolean): Reading {
  const table = withUsualFunctions(given, 'register');
  const { size, key, type, call, ret, values } = table;
  const nameOf = (row: number): string | undefined => table.functions[table.f[row] ?? 0];
  const inputOf = (row: number): unknown => values[table.input[row] ?? -1] ?? null;
  const keyless = rowsWithoutKey(table);
  const writes = keyless.filter((row) => nameOf(row) !== 'read');
  const from = isOrderOpen && writes.length > 0 ? -1 : (call[writes[0] ?? -1] ?? Infinity);
  const isAnyValue = writes.some((row) => inputOf(row) === null || Array.isArray(inputOf(row)));
  const rows = Array.from({ length: size }, (_, row) => row).filter((row) => (ret[row] ?? 0) > from);
  const neededBy = (row: number): string =>
    canonicalJson((nameOf(row) === 'cas' ? itemsOf(inputOf(row))[0] : values[table.output[row] ?? -1]) ?? null);
  const swaps = Map.groupBy(
    rows.filter((row) => nameOf(row) === 'cas'),
    neededBy,
  );
  const explained = new Set(writes.map((row) => canonicalJson(inputOf(row))));
  // The set grows during iteration: a cas passes the doubt on to the value that it writes.
  for (const value of explained)
    for (const row of swaps.get(value) ?? []) explained.add(canonicalJson(itemsOf(inputOf(row))[1] ?? null));
  const group = new Uint8Array(size);
  for (const row of keyless) group[row] = 1;
  for (const row of rows) {
    if (nameOf(row) === 'write' || key[row] === -1) continue;
    // To `etcd-cas`, a failed cas has seen any value but one.
    if (isAnyValue || endings[type[row] ?? 0] === 'fail' || explained.has(neededBy(row))) group[row] = 1;
  }
  return { kind: 'outcome', group, groups: [1], type: 'info' };
}

/** For a model in which a failed cas has seen a value. @throws ModelError if one has no key, and other operations have */
export function refuseKeylessFailure(table: OperationTable): void {
  const { keys, key, functions, f, type } = table;
  if (keys.length === 0) return;
  const row = key.findIndex(
    (place, at) => place < 0 && functions[f[at] ?? 0] === 'cas' && endings[type[at] ?? 0] === 'fail',
  );
  if (row >= 0)
    throw new ModelError(
      `operation ${row + 1}, a failed cas, has no key, and others have one. Give it a key, or ignore failures with --model register.`,
    );
}
