import { invariant } from '#foundation';
import { endings, type OperationTable } from '../history/operation-table.ts';
import type { Effort } from './effort.ts';
import { TransactionError } from './transaction-error.ts';
import { Versions } from './versions.ts';

/** The operations of transactions: appends to lists and reads of whole lists, or writes and reads of registers. */
export type TransactionWorkload = 'list-append' | 'rw-register';

/** A micro-operation as in a history: `["append", key, element]`, `["w", key, value]` or `["r", key, value read]`. */
export type MicroOperation = readonly [f: string, key: string | number, value: unknown];

/** Indices into `endings`. */
export const ok: number = endings.indexOf('ok');
export const fail: number = endings.indexOf('fail');
export const info: number = endings.indexOf('info');

/** The values of the column `kind`. An `unknownRead` is a read without a known answer. */
export const microOperationKinds = { read: 0, write: 1, unknownRead: 2 } as const;

/** No transaction, no micro-operation, no version. */
export const none = -1;
/** In `writer`: several transactions wrote the version, where that is permitted. */
export const several = -2;

/**
 * Transactions in columns. Transaction t is row t of the operation table; its micro-operations are numbered
 * `start[t]` to `start[t + 1]` - 1.
 */
export type TransactionTable = Readonly<{
  workload: TransactionWorkload;
  size: number;
  operations: OperationTable;
  start: Int32Array;
  /** The transaction of each micro-operation. */
  transaction: Int32Array;
  kind: Uint8Array;
  /** Index into `keys`. */
  key: Int32Array;
  /** The version written, or for registers read; `none` for reads of lists, unknown reads and reads of the initial state. */
  version: Int32Array;
  keys: readonly (string | number)[];
  versions: Versions;
  /**
   * Per version that existed when the table was built: the micro-operation that wrote it. `writer` is for transactions
   * that may have taken effect, `failedWriter` for failed ones.
   */
  writer: Int32Array;
  failedWriter: Int32Array;
}>;

/**
 * The transactions of a history, from the output of each operation or, without one, from its input. Only reads of `ok`
 * operations have known answers. If two transactions that may have taken effect wrote the same value to a key, the history is
 * refused, or the writer is `several`.
 * @throws TransactionError if a value is not a list of micro-operations of the workload, or is written twice and refused
 */
export function transactionTable(
  operations: OperationTable,
  workload: TransactionWorkload,
  effort?: Effort,
  duplicateWrites: 'refused' | 'several' = 'refused',
): TransactionTable {
  const size = operations.size;
  const start = new Int32Array(size + 1);
  for (let row = 0; row < size; row++) start[row + 1] = (start[row] ?? 0) + transactionAt(operations, row).length;

  const count = start[size] ?? 0;
  effort?.reserve(4 * size + bytesPerMicroOperation * count);
  const transaction = new Int32Array(count);
  const kind = new Uint8Array(count);
  const key = new Int32Array(count);
  const version = new Int32Array(count).fill(none);
  const keyIds = new Map<string | number, number>();
  const keys: (string | number)[] = [];
  const versions = new Versions();

  for (let row = 0; row < size; row++) {
    const isOk = operations.type[row] === ok;
    let place = start[row] ?? 0;
    effort?.spend(stepsPerTransaction);
    for (const microOperation of transactionAt(operations, row)) {
      const [f, name, value] = parseMicroOperation(microOperation, workload, operations, row);
      let keyId = keyIds.get(name);
      if (keyId === undefined) {
        keyId = keys.length;
        keyIds.set(name, keyId);
        keys.push(name);
      }
      transaction[place] = row;
      key[place] = keyId;
      if (f !== 'r') {
        kind[place] = microOperationKinds.write;
        version[place] = versions.intern(keyId, value);
      } else if (!isOk) {
        kind[place] = microOperationKinds.unknownRead;
      } else if (workload === 'rw-register' && value !== null) {
        version[place] = versions.intern(keyId, value);
      }
      place++;
    }
  }
  const table = { workload, size, operations, start, transaction, kind, key, version, keys, versions };
  return { ...table, ...writersOf(table, duplicateWrites) };
}

/** Memory for the columns of the table and of the data derived from it, if most versions are written once. */
const bytesPerMicroOperation = 48;
const stepsPerTransaction = 16;

/** The number of the initial version of a key. Initial versions come after all written ones. */
export function initialOf({ versions }: TransactionTable, key: number): number {
  return versions.size + key;
}

/** The micro-operations of transaction `t`, as in the history. */
export function microOperationsOf({ operations }: TransactionTable, t: number): readonly MicroOperation[] {
  return transactionAt(operations, t) as readonly MicroOperation[]; // checked when the table was built
}

/** The micro-operation with number `place`, as in the history. */
export function microOperationAt(table: TransactionTable, place: number): MicroOperation {
  const t = table.transaction[place] ?? 0;
  const found = microOperationsOf(table, t)[place - (table.start[t] ?? 0)];
  invariant(found !== undefined, 'a micro-operation lies within its transaction', { place, t });
  return found;
}

/** The list that the micro-operation with number `place` read. Null, a missing key, is the empty list. */
export function listReadAt(table: TransactionTable, place: number): readonly unknown[] {
  const [, , list] = microOperationAt(table, place);
  return Array.isArray(list) ? list : [];
}

function transactionAt(operations: OperationTable, row: number): readonly unknown[] {
  const output = operations.output[row] ?? none;
  const place = output !== none && operations.type[row] === ok ? output : (operations.input[row] ?? none);
  const value = place === none ? null : operations.values[place];
  if (Array.isArray(value)) return value;
  if (value === null && operations.type[row] !== ok) return []; // its content is unknown
  throw notATransaction(operations, row, 'a transaction is a list of micro-operations', value);
}

function notATransaction(operations: OperationTable, row: number, expected: string, found: unknown): TransactionError {
  const message = `${placeOf(operations, row)}: ${expected}, found ${shortened(JSON.stringify(found))}`;
  return new TransactionError('NOT_A_TRANSACTION', message, row);
}

/** The position of the invocation, counted as in the errors of the readers. */
export function placeOf({ call, process }: OperationTable, row: number): string {
  return `event ${call[row]}, counted from 0, of process ${process[row]}`;
}

const shownMax = 200;

function shortened(text: string): string {
  return text.length <= shownMax ? text : `${text.slice(0, shownMax)}…`;
}

function parseMicroOperation(
  parsed: unknown,
  workload: TransactionWorkload,
  operations: OperationTable,
  row: number,
): MicroOperation {
  const write = workload === 'list-append' ? 'append' : 'w';
  const refuse = (): never => {
    const expected = `["${write}", key, value] or ["r", key, value read]`;
    throw notATransaction(operations, row, `expected ${expected} of a ${workload} history`, parsed);
  };
  if (!Array.isArray(parsed)) return refuse();
  const list: readonly unknown[] = parsed;
  const f = list[0];
  const key = list[1];
  const value = list[2] ?? null;
  if (typeof key !== 'string' && typeof key !== 'number') return refuse();
  if (f === 'r') {
    // A completed read needs its value. A missing one would be taken for the initial state and lead to false positives.
    if (workload === 'rw-register' && list.length < 3 && operations.type[row] === ok) return refuse();
    if (workload === 'list-append' && value !== null && !Array.isArray(value)) return refuse();
    return [f, key, value];
  }
  if (f !== write || value === null) return refuse();
  return [write, key, value];
}

function writersOf(
  table: Omit<TransactionTable, 'writer' | 'failedWriter'>,
  duplicateWrites: 'refused' | 'several',
): Pick<TransactionTable, 'writer' | 'failedWriter'> {
  const { operations, transaction, kind, version, versions } = table;
  const writer = new Int32Array(versions.size).fill(none);
  const failedWriter = new Int32Array(versions.size).fill(none);
  for (let place = 0; place < version.length; place++) {
    if (kind[place] !== microOperationKinds.write) continue;
    const written = version[place] ?? none;
    const t = transaction[place] ?? 0;
    if (operations.type[t] === fail) {
      failedWriter[written] = place;
      continue;
    }
    const other = writer[written] ?? none;
    if (other === several) continue;
    if (other !== none && transaction[other] !== t && duplicateWrites === 'several') {
      writer[written] = several;
      continue;
    }
    if (other !== none && (table.workload === 'list-append' || transaction[other] !== t)) {
      const key = table.keys[versions.keyOf(written)];
      const value = JSON.stringify(versions.valueOf(written));
      const first = placeOf(operations, transaction[other] ?? 0);
      const message = `${placeOf(operations, t)}: every write needs a unique value, but ${value} is written to ${JSON.stringify(key)} twice, first by ${first}`;
      throw new TransactionError('DUPLICATE_WRITE', message, t);
    }
    writer[written] = place;
  }
  return { writer, failedWriter };
}
