import { type AnomalyCase, type Findings, shownPlace, shownTransaction } from '../findings.ts';
import { initialOf, microOperationKinds, none, several, type TransactionTable } from '../transaction-table.ts';

/** The versions that reads saw. */
export type SeenVersions = Readonly<{
  /** Per read micro-operation, the version it saw; for a list, its last element. */
  seen: Int32Array;
  /** Versions that were never written but do not count as anomalies. `all`: no such version counts. */
  excused: ReadonlySet<number> | 'all';
}>;

/**
 * Finds reads that no commit order can explain, at any level (Møldrup & Pavlogiannis, PLDI 2025, section 2, "read
 * consistency"). These are reads of an aborted write (`G1a`), of a value that its writer overwrote (`G1b`), of a value
 * that was never written (`garbage-read`), of the transaction's own later write (`future-read`), or of anything other
 * than its own last write (`internal`). Reading two different values of one key is not included, because read committed
 * allows it. Linear.
 *
 * @returns per external read, the micro-operation that wrote the value it saw; `none` for the initial state, for values
 *   with no writer or several, and for all other micro-operations
 */
export function findReadAnomalies(
  table: TransactionTable,
  { seen, excused }: SeenVersions,
  findings: Findings,
): Int32Array {
  const { kind, key, keys, version, versions, transaction, writer, failedWriter } = table;
  const writerOf = new Int32Array(kind.length).fill(none);
  const lastWrite = lastWrites(table);
  const ownWrite = new Int32Array(keys.length).fill(none); // per key: the current transaction's last write so far
  for (let place = 0; place < kind.length; place++) {
    const k = key[place] ?? 0;
    if (kind[place] === microOperationKinds.write) ownWrite[k] = place;
    if (kind[place] !== microOperationKinds.read) continue;
    const t = transaction[place] ?? 0;
    const saw = seen[place] ?? none;
    const show = (): AnomalyCase => shownPlace(table, place);
    const own = ownWrite[k] ?? none;
    if (own !== none && transaction[own] === t) {
      if (version[own] !== saw)
        findings.add('internal', () => ({ ...show(), expected: versions.valueOf(version[own] ?? none) }));
      continue;
    }
    if (saw === initialOf(table, k)) continue;
    const by = writer[saw] ?? none;
    if (by === several) continue; // the writer is ambiguous
    if (by === none) {
      const aborted = failedWriter[saw] ?? none;
      if (aborted === none) {
        if (excused !== 'all' && !excused.has(saw)) findings.add('garbage-read', show);
        continue;
      }
      const showAborted = (): AnomalyCase => ({
        ...show(),
        writer: shownTransaction(table, transaction[aborted] ?? 0),
      });
      findings.add('G1a', showAborted);
      if (lastWrite[aborted] !== aborted) findings.add('G1b', showAborted);
      continue;
    }
    if (transaction[by] === t) {
      findings.add('future-read', show);
      continue;
    }
    if (lastWrite[by] !== by)
      findings.add('G1b', () => ({ ...show(), writer: shownTransaction(table, transaction[by] ?? 0) }));
    writerOf[place] = by;
  }
  return writerOf;
}

/** Per write, the last write of the same transaction to the same key. */
function lastWrites({ kind, key, keys, transaction }: TransactionTable): Int32Array {
  const last = new Int32Array(kind.length).fill(none);
  const later = new Int32Array(keys.length).fill(none);
  for (let place = kind.length - 1; place >= 0; place--) {
    if (kind[place] !== microOperationKinds.write) continue;
    const k = key[place] ?? 0;
    const known = later[k] ?? none;
    last[place] = known !== none && transaction[known] === transaction[place] ? known : place;
    later[k] = last[place] ?? none;
  }
  return last;
}
