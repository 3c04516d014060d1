import type { Reading } from './doubt.ts';
import type { OperationTable } from './operation-table.ts';

/** The operations in `rows` (ascending) as a standalone history, with their original positions. O(rows). */
export function onlyRows(table: OperationTable, rows: readonly number[]): OperationTable {
  const ints = (column: Int32Array): Int32Array => Int32Array.from(rows, (row) => column[row] ?? -1);
  const bytes = (column: Uint8Array): Uint8Array => Uint8Array.from(rows, (row) => column[row] ?? 0);
  const floats = (column: Float64Array): Float64Array => Float64Array.from(rows, (row) => column[row] ?? Number.NaN);
  const { times, homes, commit, doubts } = table;
  const moved = (reading: Reading): Reading => {
    if (reading.kind === 'outcome') return { ...reading, group: bytes(reading.group) };
    if (reading.kind === 'key') return { ...reading, key: ints(reading.key) };
    if (reading.kind === 'untried') return reading;
    return { ...reading, times: { callNs: floats(reading.times.callNs), retNs: floats(reading.times.retNs) } };
  };
  return {
    ...table,
    size: rows.length,
    process: ints(table.process),
    f: bytes(table.f),
    key: ints(table.key),
    input: ints(table.input),
    output: ints(table.output),
    type: bytes(table.type),
    call: ints(table.call),
    ret: ints(table.ret),
    times: times && { callNs: floats(times.callNs), retNs: floats(times.retNs) },
    homes: homes && { ...homes, node: ints(homes.node) },
    ...(commit && { commit: ints(commit) }),
    ...(doubts && {
      doubts: doubts.map((doubt) => ({
        ...doubt,
        ifValid: doubt.ifValid.map(moved),
        ifInvalid: doubt.ifInvalid.map(moved),
      })),
    }),
  };
}
