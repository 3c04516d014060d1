import { type AssumedOrder, assumedOrders } from '../assumed-orders.ts';
import type { Effort } from '../effort.ts';
import { lastWrites } from '../last-writes.ts';
import { type ListOrders, listOrders } from '../list-orders.ts';
import { type Rows, rowsOf } from '../rows.ts';
import { microOperationKinds, none, ok, type TransactionTable } from '../transaction-table.ts';
import type { RegisterAssumptions } from '../version-order.ts';

/**
 * The transactions that committed, and the versions that they wrote and read. Here a version is the last write of a transaction to a key, and
 * has the number of that micro-operation. The first version of key k has no writer, and the number `firstVersions + k`.
 */
export type Commits = Readonly<{
  table: TransactionTable;
  /** A transaction of unknown outcome has committed if one of its writes was read. Leaving out the others makes no history illegal. */
  isCommitted: Uint8Array;
  /** Per transaction: 1 if it has a write. */
  isWriter: Uint8Array;
  firstVersions: number;
  /** Per micro-operation: 1 if it is a version. */
  isVersion: Uint8Array;
  /** Per micro-operation: the version that it read. `none` for a write, and for a read of a register that its own transaction had written. */
  source: Int32Array;
  /** The reads of each version. */
  reads: Rows;
  /** Per version of a list that was read: the version before it. `none` for all others. */
  listedAfter: Int32Array;
  /** Null for registers. */
  lists: ListOrders | null;
  assumptions: RegisterAssumptions;
  assumed: readonly AssumedOrder[];
}>;

const { read, write } = microOperationKinds;
const bytesPerMicroOperation = 24;

/** The commits of a history in which each read is possible by itself, and has one writer. Linear. @throws LimitReached */
export function commitsOf(
  table: TransactionTable,
  assumptions: RegisterAssumptions,
  effort: Effort,
  knownLists: ListOrders | null = null,
): Commits {
  const { kind, keys, transaction, operations } = table;
  effort.reserve(bytesPerMicroOperation * (kind.length + keys.length));
  effort.spend(8 * kind.length);
  const lastWrite = lastWrites(table);
  const listedAfter = new Int32Array(kind.length + keys.length).fill(none);
  const lists = table.workload === 'rw-register' ? null : (knownLists ?? listOrders(table, effort));
  const source = lists === null ? registerSources(table) : listSources(table, lists, lastWrite, listedAfter);
  const reads = rowsOf(source, listedAfter.length);
  const isCommitted = operations.type.map((type) => Number(type === ok));
  const isWriter = new Uint8Array(table.size);
  for (let place = 0; place < kind.length; place++) {
    if (kind[place] === write) isWriter[transaction[place] ?? 0] = 1;
    const isRead = listedAfter[place] !== none || reads.start[place] !== reads.start[place + 1];
    if (isRead) isCommitted[transaction[place] ?? 0] = 1;
  }
  const isVersion = kind.map((_, place) =>
    lastWrite[place] === place ? (isCommitted[transaction[place] ?? 0] ?? 0) : 0,
  );
  const assumed = assumedOrders(table, assumptions, effort).filter(({ second }) => isCommitted[second] === 1);
  return {
    table,
    lists,
    assumptions,
    assumed,
    isCommitted,
    isWriter,
    firstVersions: kind.length,
    isVersion,
    source,
    reads,
    listedAfter,
  };
}

/** The transaction that wrote `version`; `none` for a first version. */
export function writerOf({ table, firstVersions }: Commits, version: number): number {
  return version < firstVersions && version !== none ? (table.transaction[version] ?? none) : none;
}

/** The transactions that read a version of `t`. */
export function readersOf({ table, reads }: Commits, t: number): readonly number[] {
  const places = reads.rows.subarray(reads.start[table.start[t] ?? 0], reads.start[table.start[t + 1] ?? 0]);
  return Array.from(places, (place) => table.transaction[place] ?? 0);
}

/** The transactions whose versions `t` read. */
export function sourcesOf(commits: Commits, t: number): readonly number[] {
  const versions = commits.source.subarray(commits.table.start[t], commits.table.start[t + 1]);
  return Array.from(versions, (version) => writerOf(commits, version)).filter((writer) => writer !== none);
}

/** Calls `visit` with each transaction whose write the micro-operation `place` shows, the last one first, until it returns false. */
export function forEachShown(commits: Commits, place: number, visit: (writer: number) => boolean): void {
  const { source, listedAfter, firstVersions } = commits;
  for (
    let version = source[place] ?? none;
    version !== none && version < firstVersions;
    version = listedAfter[version] ?? none
  )
    if (!visit(writerOf(commits, version))) return;
}

function registerSources({ kind, key, keys, transaction, version, writer }: TransactionTable): Int32Array {
  const writtenBy = new Int32Array(keys.length).fill(none);
  return key.map((k, place) => {
    if (kind[place] === write) writtenBy[k] = transaction[place] ?? none;
    if (kind[place] !== read || writtenBy[k] === transaction[place]) return none;
    const seen = version[place] ?? none;
    return seen === none ? kind.length + k : (writer[seen] ?? none);
  });
}

/** Also fills `listedAfter`. A list that ends with the appends of the reader shows the version before them. */
function listSources(
  table: TransactionTable,
  lists: ListOrders,
  lastWrite: Int32Array,
  listedAfter: Int32Array,
): Int32Array {
  const { kind, key, transaction, writer } = table;
  const versionAt = (k: number, index: number): number =>
    index < 0 ? kind.length + k : (lastWrite[writer[lists.orderOf[k]?.[index] ?? 0] ?? 0] ?? none);
  for (const [k, { length }] of lists.longest.entries()) {
    for (let index = 0; index < length; index++) {
      const before = versionAt(k, index - 1);
      const version = versionAt(k, index);
      if (before !== version) listedAfter[version] = before;
    }
  }
  return key.map((k, place) => {
    if (kind[place] !== read) return none;
    const seen = lists.seen[place] ?? 0;
    const version = seen >= table.versions.size ? kind.length + k : (lastWrite[writer[seen] ?? 0] ?? none);
    return transaction[version] === transaction[place] ? (listedAfter[version] ?? none) : version;
  });
}
