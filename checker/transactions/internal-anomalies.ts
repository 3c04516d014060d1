import { itemsOf } from '#foundation';
import { type Findings, shownTransaction } from './findings.ts';
import { isBeginning } from './list-orders.ts';
import { type MicroOperation, microOperationsOf, ok, type TransactionTable } from './transaction-table.ts';
import { isSameValue } from './versions.ts';

/** Stands for the elements of a list that the transaction did not read or append. */
const unknownBeginning = '...';

/** The state of a key as implied by a transaction's own operations. `before`: the last list it read, or null. */
type Known = { before: readonly unknown[] | null; appended: unknown[]; reads: MicroOperation[] };

/**
 * Finds transactions over lists that contradict themselves. `internal`: a read misses elements that the same transaction read or
 * appended before (Cerone et al. 2015, axiom INT). `future-read`: it shows an element that the transaction appends later. Reports
 * the first case of each in a transaction.
 */
export function findInternalListAnomalies(table: TransactionTable, findings: Findings): void {
  forEachWithRepeatedKey(table, (t) => {
    const known = new Map<string | number, Known>();
    let isInternalReported = false;
    let isFutureReported = false;
    for (const mop of microOperationsOf(table, t)) {
      const [f, key, value] = mop;
      const here = known.get(key) ?? { before: null, appended: [], reads: [] };
      known.set(key, here);
      if (f === 'append') {
        const early = here.reads.find(([, , list]) => itemsOf(list).some((element) => isSameValue(element, value)));
        if (early && !isFutureReported) {
          isFutureReported = true;
          findings.add('future-read', () => ({ op: shownTransaction(table, t), mop: early, element: value }));
        }
        here.appended.push(value);
        continue;
      }
      const list = itemsOf(value);
      if (!isInternalReported && !continues(list, here)) {
        isInternalReported = true;
        const expected = [...(here.before ?? [unknownBeginning]), ...here.appended];
        findings.add('internal', () => ({ op: shownTransaction(table, t), mop, expected }));
      }
      known.set(key, { before: list, appended: [], reads: [...here.reads, mop] });
    }
  });
}

/**
 * Finds transactions over registers that contradict themselves. `internal`: a read differs from the value that the same transaction read or
 * wrote last. `future-read`: it shows a value that the transaction writes later. Reports the first case of each in a transaction.
 */
export function findInternalRegisterAnomalies(table: TransactionTable, findings: Findings): void {
  forEachWithRepeatedKey(table, (t) => {
    const known = new Map<string | number, unknown>();
    const written = new Set<string | number>(); // keys; later reads of them can only be internal anomalies
    const early: MicroOperation[] = []; // reads of keys that the transaction had not written
    let isInternalReported = false;
    let isFutureReported = false;
    for (const mop of microOperationsOf(table, t)) {
      const [f, key, given] = mop;
      const value = given ?? null;
      const expected = known.get(key);
      if (f !== 'r') {
        const future = early.find(([, of, seen]) => of === key && isSameValue(seen, value));
        if (future && !isFutureReported) {
          isFutureReported = true;
          findings.add('future-read', () => ({ op: shownTransaction(table, t), mop: future, element: value }));
        }
        written.add(key);
      } else {
        if (expected !== undefined && !isSameValue(expected, value) && !isInternalReported) {
          isInternalReported = true;
          findings.add('internal', () => ({ op: shownTransaction(table, t), mop, expected }));
        }
        if (!written.has(key)) early.push(mop);
      }
      known.set(key, value);
    }
  });
}

/** Whether the list is the known one, followed by the elements appended since. */
function continues(list: readonly unknown[], { before, appended }: Known): boolean {
  const beginning = list.length - appended.length;
  if (before === null ? beginning < 0 : beginning !== before.length || !isBeginning(before, list)) return false;
  return appended.every((element, place) => isSameValue(element, list[beginning + place]));
}

/** Calls `look` for transactions that use a key more than once. The others cannot contradict themselves. */
function forEachWithRepeatedKey(table: TransactionTable, look: (t: number) => void): void {
  const { size, start, key, keys, operations } = table;
  const touchedBy = new Int32Array(keys.length).fill(-1);
  for (let t = 0; t < size; t++) {
    if (operations.type[t] !== ok) continue;
    let isRepeated = false;
    for (let place = start[t] ?? 0; place < (start[t + 1] ?? 0); place++) {
      const k = key[place] ?? 0;
      if (touchedBy[k] === t) isRepeated = true;
      touchedBy[k] = t;
    }
    if (isRepeated) look(t);
  }
}
