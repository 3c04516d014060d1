import { type AnomalyCase, type Findings, shownPlace, shownTransaction } from './findings.ts';
import { intermediateVersions } from './last-writes.ts';
import { microOperationKinds, none, several, type TransactionTable } from './transaction-table.ts';

/**
 * How to treat reads of values that were never written. `initial-state`: one such value per key may be its initial
 * value, unless the key was read as empty; others are anomalies. `garbage-read`: all are anomalies. `ignored`: none is,
 * as in Elle.
 */
export type UnwrittenReads = 'initial-state' | 'garbage-read' | 'ignored';

/**
 * Finds the register anomalies that need no cycle: reads of aborted (G1a) and intermediate versions (G1b), and of
 * values that were never written. `possible-initial-read` is not an anomaly: it shows which value was assumed to be the
 * initial state.
 */
export function findRegisterAnomalies(
  table: TransactionTable,
  unwrittenReads: UnwrittenReads,
  findings: Findings,
): void {
  const { kind, version, transaction } = table;
  const isIntermediate = intermediateVersions(table);
  const mayBeInitial = unwrittenReads === 'initial-state' ? possibleInitialVersions(table) : null;
  for (let place = 0; place < kind.length; place++) {
    const seen = version[place] ?? none;
    if (kind[place] !== microOperationKinds.read || seen === none || table.writer[seen] === several) continue;
    const t = transaction[place] ?? 0;
    const writer = writerOf(table, table.writer, seen);
    const aborted = writerOf(table, table.failedWriter, seen);
    const show = (): AnomalyCase => shownPlace(table, place);
    if (writer === none) {
      if (aborted !== none) findings.add('G1a', () => ({ ...show(), writer: shownTransaction(table, aborted) }));
      else if (mayBeInitial?.has(seen) === true) findings.add('possible-initial-read', show);
      else if (unwrittenReads !== 'ignored') findings.add('garbage-read', show);
    }
    const by = writer === none ? aborted : writer;
    if (by !== none && by !== t && isIntermediate(seen))
      findings.add('G1b', () => ({ ...show(), writer: shownTransaction(table, by) }));
  }
}

/** The version of each key that may be its initial state: the only one that was read and not written, if the key was never empty. */
export function possibleInitialVersions(table: TransactionTable): ReadonlySet<number> {
  const { kind, key, keys, version, writer, failedWriter } = table;
  const unwritten = new Map<number, number>();
  const impossible = new Uint8Array(keys.length);
  for (let place = 0; place < kind.length; place++) {
    if (kind[place] !== microOperationKinds.read) continue;
    const seen = version[place] ?? none;
    const k = key[place] ?? 0;
    if (seen === none) impossible[k] = 1;
    else if (writer[seen] === none && failedWriter[seen] === none) {
      if ((unwritten.get(k) ?? seen) !== seen) impossible[k] = 1;
      unwritten.set(k, seen);
    }
  }
  return new Set([...unwritten].filter(([k]) => impossible[k] !== 1).map(([, seen]) => seen));
}

function writerOf({ transaction }: TransactionTable, writers: Int32Array, version: number): number {
  const place = writers[version] ?? none;
  return place === none ? none : (transaction[place] ?? none);
}
