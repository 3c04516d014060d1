import { microOperationKinds, none, type TransactionTable } from './transaction-table.ts';

/** Per write, the last write of the same transaction to the same key. */
export function lastWrites({ kind, key, keys, transaction }: TransactionTable): Int32Array {
  const last = new Int32Array(kind.length).fill(none);
  const later = new Int32Array(keys.length).fill(none);
  for (let place = kind.length - 1; place >= 0; place--) {
    if (kind[place] !== microOperationKinds.write) continue;
    const k = key[place] ?? 0;
    const known = later[k] ?? none;
    later[k] = last[place] = known !== none && transaction[known] === transaction[place] ? known : place;
  }
  return last;
}

/** Returns a function that tells whether the transaction which wrote a version also overwrote it. An aborted writer counts only if it is the only one. */
export function intermediateVersions(table: TransactionTable): (version: number) => boolean {
  const last = lastWrites(table);
  return (version) => {
    const committed = table.writer[version] ?? none;
    const place = committed === none ? (table.failedWriter[version] ?? none) : committed;
    return place >= 0 && last[place] !== place;
  };
}
