import type { Reading } from './doubt.ts';
import type { OperationTable } from './operation-table.ts';

/**
 * The operations in `rows`, in that order, as a standalone history, with their original positions. It has only its own keys and values, so
 * neither this nor a check of it takes longer if `table` is large.
 */
export function onlyRows(table: OperationTable, rows: ArrayLike<number>): OperationTable {
  const picked = <Column extends Int32Array | Uint8Array | Float64Array>(column: Column, into: Column): Column => {
    for (let place = 0; place < rows.length; place += 1) into[place] = column[rows[place] ?? 0] ?? 0;
    return into;
  };
  const ints = (column: Int32Array): Int32Array => picked(column, new Int32Array(rows.length));
  const bytes = (column: Uint8Array): Uint8Array => picked(column, new Uint8Array(rows.length));
  const floats = (column: Float64Array): Float64Array => picked(column, new Float64Array(rows.length));
  const [key, input, output] = [ints(table.key), ints(table.input), ints(table.output)] as const;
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
    key,
    input,
    output,
    keys: usedOf(table.keys, [key]),
    values: usedOf(table.values, [input, output]),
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

/** The rows whose key passes `isWanted`, in ascending order. */
export function rowsOfKeys(
  { size, key, keys }: OperationTable,
  isWanted: (key: string | number | null) => boolean,
): readonly number[] {
  const wanted = [null, ...keys].map(isWanted);
  const rows: number[] = [];
  for (let row = 0; row < size; row += 1) if (wanted[(key[row] ?? -1) + 1] === true) rows.push(row);
  return rows;
}

/** The items to which the columns point, in their old order. The columns then point into the result. */
function usedOf<Item>(items: readonly Item[], columns: readonly Int32Array[]): readonly Item[] {
  const places = new Int32Array(columns.reduce((sum, { length }) => sum + length, 0));
  for (const [at, column] of columns.entries()) places.set(column, at * column.length);
  const used: Item[] = [];
  const moved = new Map<number, number>();
  let last = -1;
  for (const place of places.sort()) {
    if (place > last) moved.set(place, used.push(items[place] as Item) - 1);
    last = place;
  }
  for (const column of columns) {
    for (let row = 0; row < column.length; row += 1) column[row] = moved.get(column[row] ?? -1) ?? -1;
  }
  return used;
}
