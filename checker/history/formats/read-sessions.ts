import type { TableBuilder } from '../table-builder.ts';
import { malformed } from './position.ts';
import { readLines } from './read-lines.ts';
import type { TextOptions } from './text-chunks.ts';

type Value = number | bigint;
type MicroOperation = readonly ['r' | 'w', Value, Value | null];

/**
 * Reads register transactions grouped by session (AWDIT's test format): one `w KEY VALUE` or `r KEY VALUE` per line,
 * `-----` between transactions and `=====` between sessions. A session is a process. The file has no real-time
 * information: positions preserve the order within a session and mean nothing across sessions. Most such files have no
 * final newline, so an unterminated last line is accepted.
 * @throws HistoryError with line and column
 */
export async function readSessions(file: string, builder: TableBuilder, options?: TextOptions): Promise<void> {
  let session = 0;
  let transaction: MicroOperation[] = [];
  const endTransaction = (): void => {
    if (transaction.length > 0) addTransaction(builder, session, transaction);
    transaction = [];
  };
  await readLines(
    file,
    ({ text, number }) => {
      const line = text.trim();
      if (line === '') return;
      if (line === '-----' || line === '=====') {
        endTransaction();
        if (line === '=====') session += 1;
        return;
      }
      const place = { file, line: number, column: 1 };
      const [, f, key = '', value = ''] = /^([rw]) (\d+) (\d+)$/.exec(line) ?? [];
      if (f === undefined) throw malformed(place, '"w KEY VALUE", "r KEY VALUE", "-----" or "====="', line);
      transaction.push([f === 'r' ? 'r' : 'w', exact(key), exact(value)]);
    },
    options,
  );
  endTransaction();
}

/** The transaction id that marks aborted writes. */
const aborted = '-1';

/**
 * Reads register transactions with one `w(KEY,VALUE,SESSION,TRANSACTION)` or `r(…)` per line (the text format of Plume,
 * PolySI, AWDIT and IsoVista). The lines of a transaction are adjacent. Transaction -1 stands for all aborted ones.
 * Registers start at 0, so a read of a 0 that was never written becomes null. As in `readSessions`, there is no
 * real-time information. Every line ends with a bracket, so a torn line is rejected.
 * @throws HistoryError with line and column
 */
export async function readPlume(file: string, builder: TableBuilder, options?: TextOptions): Promise<void> {
  const transactions: Transaction[] = [];
  const seen = new Set<string>();
  const zeroWritten = new Set<Value>();
  let present: Transaction & Readonly<{ name: string }> = { name: '', session: 0, isAborted: false, operations: [] };
  await readLines(
    file,
    ({ text, number }) => {
      const line = text.trim();
      if (line === '') return;
      const place = { file, line: number, column: 1 };
      const [, f, keyText = '', valueText = '', sessionText = '', id = ''] =
        /^([rw])\((\d+),(\d+),(\d+),(-1|\d+)\)$/.exec(line) ?? [];
      if (f === undefined) throw malformed(place, '"w(KEY,VALUE,SESSION,TRANSACTION)" or "r(…)"', line);
      const key = exact(keyText);
      const value = exact(valueText);
      const session = exact(sessionText);
      const name = `${session},${id}`;
      if (name !== present.name || id === aborted) {
        if (seen.has(name) && id !== aborted) throw malformed(place, 'consecutive lines for each transaction', line);
        seen.add(name);
        present = { name, session, isAborted: id === aborted, operations: [] };
        transactions.push(present);
      }
      if (f === 'w' && value === 0 && id !== aborted) zeroWritten.add(key);
      present.operations.push([f === 'r' ? 'r' : 'w', key, value]);
    },
    options,
  );
  for (const { session, isAborted, operations } of transactions) {
    const done = operations.map(([f, key, value]): MicroOperation => {
      return f === 'r' && value === 0 && !zeroWritten.has(key) ? [f, key, null] : [f, key, value];
    });
    addTransaction(builder, session, done, isAborted ? 'fail' : 'ok');
  }
}

type Transaction = Readonly<{ session: Value; isAborted: boolean; operations: MicroOperation[] }>;

function addTransaction(
  builder: TableBuilder,
  process: Value,
  transaction: readonly MicroOperation[],
  type: 'ok' | 'fail' = 'ok',
): void {
  const asked = transaction.map(([f, key, value]) => [f, key, f === 'r' ? null : value]);
  builder.invoke({ process, f: 'txn', value: asked });
  builder.complete({ process, type, f: 'txn', value: transaction });
}

function exact(digits: string): Value {
  const value = Number(digits);
  return Number.isSafeInteger(value) ? value : BigInt(digits);
}
