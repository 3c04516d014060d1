import { Int32Column } from '../../history/growing-columns.ts';
import type { Effort } from '../effort.ts';
import type { Findings } from '../findings.ts';
import type { ListOrders } from '../list-orders.ts';
import { type Rows, rowsOf } from '../rows.ts';
import {
  initialOf,
  listReadAt,
  microOperationKinds,
  none,
  ok,
  several,
  type TransactionTable,
} from '../transaction-table.ts';
import { appendsBefore, writersInList } from './list-writers.ts';
import { findReadAnomalies, type SeenVersions } from './read-anomalies.ts';

/**
 * Transactions as the session levels see them: the sessions they ran in, the keys each one wrote, and the transaction
 * that each read got its value from. A crashed transaction is included if one of its writes was read, because it then
 * took effect. Other crashed ones need not have, and failed ones did not.
 */
export type SessionHistory = Readonly<{
  table: TransactionTable;
  /** The transactions of each session, in order. `session[t]` is the session of t, or `none` if t is not included. */
  sessions: Rows;
  session: Int32Array;
  /** The transaction before t in its session; `none`: it is the first. */
  before: Int32Array;
  /** The distinct keys that t wrote, ascending: `writtenKeys[writeStart[t]]` to `writtenKeys[writeStart[t + 1] - 1]`. */
  writeStart: Int32Array;
  writtenKeys: Int32Array;
  /**
   * The external reads of t, in order, are `readStart[t]` to `readStart[t + 1] - 1`. `readPlace` is the
   * micro-operation, and `readWriter` is the transaction whose value it saw, or `initialState`. A list also shows the
   * writers of its earlier elements. Each of them gets a read before that of the last one, whose `readKey` is `none`.
   */
  readStart: Int32Array;
  readPlace: Int32Array;
  readKey: Int32Array;
  readWriter: Int32Array;
  /** The number of reads that saw a value written by several transactions. They are not included. */
  untracedReads: number;
  /** Per append to a list: the transaction that wrote an element before it; else `none`. Empty for registers. */
  appendedAfter: Int32Array;
}>;

/** `lists` is null for registers. Without `hasSessions`, each transaction is a session of its own. */
type Seen = SeenVersions & Readonly<{ lists: ListOrders | null; hasSessions: boolean }>;

/** The vertex of the initial state in the commit order. */
export function initialState({ size }: TransactionTable): number {
  return size;
}

/**
 * The sessions of a history. Reads that no commit order can explain are reported to `findings` and excluded. Linear,
 * except for sorting keys.
 */
export function sessionHistory(
  table: TransactionTable,
  versions: Seen,
  findings: Findings,
  effort?: Effort,
): SessionHistory {
  effort?.reserve(bytesPerTransaction * table.size + bytesPerMicroOperation * table.kind.length);
  effort?.spend(table.kind.length);
  const writerOf = findReadAnomalies(table, versions, findings);
  const { lists, hasSessions } = versions;
  const isIn = transactionsIn(table, writerOf, lists);
  return {
    table,
    ...sessionsOf(table, isIn, hasSessions),
    ...writesOf(table, isIn),
    ...readsOf(table, versions, writerOf, effort),
    appendedAfter: lists === null ? new Int32Array() : appendsBefore(table, lists, isIn),
  };
}

/** Memory for the columns below and for the temporary ones used to build them. */
const bytesPerTransaction = 24;
const bytesPerMicroOperation = 36;
/** The read of one writer in a list, and its edges. */
const bytesPerListWriter = 64;

function transactionsIn(table: TransactionTable, writerOf: Int32Array, lists: ListOrders | null): Uint8Array {
  const { size, operations, transaction } = table;
  const isIn = new Uint8Array(size);
  for (let t = 0; t < size; t++) if (operations.type[t] === ok) isIn[t] = 1;
  for (const place of writerOf) if (place !== none) isIn[transaction[place] ?? 0] = 1;
  for (const [key, list] of lists?.longest.entries() ?? [])
    for (const t of writersInList(table, key, list)) isIn[t] = 1;
  return isIn;
}

function sessionsOf(
  { size, operations }: TransactionTable,
  isIn: Uint8Array,
  hasSessions: boolean,
): Pick<SessionHistory, 'sessions' | 'session' | 'before'> {
  const session = new Int32Array(size).fill(none);
  const before = new Int32Array(size).fill(none);
  const numberOf = new Map<number, number>(); // the session of each process
  const last: number[] = []; // the last transaction of each session
  for (let t = 0; t < size; t++) {
    if (isIn[t] !== 1) continue;
    const process = hasSessions ? (operations.process[t] ?? 0) : t;
    const own = numberOf.get(process) ?? numberOf.size;
    numberOf.set(process, own);
    session[t] = own;
    before[t] = last[own] ?? none;
    last[own] = t;
  }
  return { sessions: rowsOf(session, numberOf.size), session, before };
}

function writesOf(
  { size, start, kind, key, keys }: TransactionTable,
  isIn: Uint8Array,
): Pick<SessionHistory, 'writeStart' | 'writtenKeys'> {
  const writeStart = new Int32Array(size + 1);
  const writtenKeys = new Int32Array(kind.length);
  const writtenBy = new Int32Array(keys.length).fill(none);
  let count = 0;
  for (let t = 0; t < size; t++) {
    for (let place = start[t] ?? 0; place < (start[t + 1] ?? 0); place++) {
      const k = key[place] ?? 0;
      if (isIn[t] !== 1 || kind[place] !== microOperationKinds.write || writtenBy[k] === t) continue;
      writtenBy[k] = t;
      writtenKeys[count++] = k;
    }
    writeStart[t + 1] = count;
    writtenKeys.subarray(writeStart[t], count).sort();
  }
  return { writeStart, writtenKeys: writtenKeys.slice(0, count) };
}

/** Skips reads of a register that follow a write of the same transaction: they saw that write, or were reported as anomalies. */
function readsOf(
  table: TransactionTable,
  { seen, lists }: Seen,
  writerOf: Int32Array,
  effort: Effort | undefined,
): Pick<SessionHistory, 'readStart' | 'readPlace' | 'readKey' | 'readWriter' | 'untracedReads'> {
  const { size, start, kind, key, keys, transaction } = table;
  const readStart = new Int32Array(size + 1);
  const [readPlace, readKey, readWriter] = [new Int32Column(), new Int32Column(), new Int32Column()];
  const add = (place: number, k: number, writer: number): void => {
    readPlace.push(place);
    readKey.push(k);
    readWriter.push(writer);
  };
  const writtenBy = new Int32Array(keys.length).fill(none);
  let untracedReads = 0;
  for (let t = 0; t < size; t++) {
    for (let place = start[t] ?? 0; place < (start[t + 1] ?? 0); place++) {
      const k = key[place] ?? 0;
      if (kind[place] === microOperationKinds.write) writtenBy[k] = t;
      if (kind[place] !== microOperationKinds.read) continue;
      if (lists !== null) {
        const others = writersInList(table, k, listReadAt(table, place)).filter((writer) => writer !== t);
        effort?.spend(others.length);
        effort?.reserve(bytesPerListWriter * others.length);
        const last = others.pop() ?? initialState(table);
        for (const writer of others) add(place, none, writer);
        add(place, k, last);
        continue;
      }
      if (writtenBy[k] === t) continue;
      const writer = writerOf[place] ?? none;
      const isInitial = seen[place] === initialOf(table, k);
      if (table.writer[seen[place] ?? none] === several) untracedReads++;
      if (writer === none && !isInitial) continue;
      add(place, k, isInitial ? initialState(table) : (transaction[writer] ?? 0));
    }
    readStart[t + 1] = readPlace.length;
  }
  return {
    readStart,
    readPlace: readPlace.toArray(),
    readKey: readKey.toArray(),
    readWriter: readWriter.toArray(),
    untracedReads,
  };
}

/** Whether transaction `t` wrote `key`, by binary search. */
export function hasWritten({ writeStart, writtenKeys }: SessionHistory, t: number, key: number): boolean {
  let low = writeStart[t] ?? 0;
  let high = writeStart[t + 1] ?? 0;
  const end = high;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((writtenKeys[middle] ?? 0) < key) low = middle + 1;
    else high = middle;
  }
  return low < end && writtenKeys[low] === key;
}
