import { createWriteStream } from 'node:fs';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { type EdnOptions, edn } from './formats/edn-text.ts';
import type { Op } from './op.ts';
import type { OperationTable } from './operation-table.ts';
import { TableBuilder } from './table-builder.ts';
import { operationOfRow, opsOfTable } from './table-rows.ts';

/**
 * The events of a table as lines of a `history.jsonl`, each with its newline. Crashed operations have no completion.
 * Indices count from 0. Operations without a known process have no `process`.
 */
export function* jsonLines(table: OperationTable): Generator<string> {
  for (const op of opsOfTable(table)) {
    const { process, ...nameless } = op;
    yield `${JSON.stringify(process === 'nemesis' || process >= 0 ? op : nameless)}\n`;
  }
}

/**
 * The events of a table as Jepsen writes them, one map per line, each with its newline. An operation's key and value
 * become a pair `[key value]`, as in `jepsen.independent`. Crashed operations are completed with `info` at the end, because
 * Elle fails on a read whose writer has no completion.
 */
export function* ednLines(table: OperationTable): Generator<string> {
  let index = 0;
  for (const op of opsOfTable(table)) {
    yield `${ednOfOp(op)}\n`;
    index += 1;
  }
  for (let row = 0; row < table.size; row += 1) {
    const { process, f, key, input, type, node } = operationOfRow(table, row);
    // A completion without a process could not be matched to its operation.
    if (type !== 'info' || process < 0) continue;
    const timeNs = table.times?.retNs[row] ?? Number.NaN;
    const named = { ...(key === null ? {} : { key }), ...(node === null ? {} : { node }) };
    yield `${ednOfOp({ index, process, type, f, value: input, timeNs, ...named })}\n`;
    index += 1;
  }
}

/**
 * Converts the lines of a minimal history (`explanationForms`) to EDN. Returns null for session lines, because EDN
 * would add a real-time order that the history does not have.
 */
export function ednOfMinimal(lines: readonly string[]): readonly string[] | null {
  if (lines.some((line) => !line.startsWith('{'))) return null;
  const builder = new TableBuilder();
  for (const line of lines) {
    const { process = null, type, f, key = null, value, time = null, node = null }: MinimalEvent = JSON.parse(line);
    if (type === 'invoke') builder.invoke({ process, f, key, value, timeNs: time, node });
    else builder.complete({ process, type, f, key, value, timeNs: time });
  }
  return [...ednLines(builder.build())];
}

type MinimalEvent = Pick<Op, 'type' | 'f' | 'value'> &
  Readonly<{ process?: number | null; key?: string | number | null; time?: number | null; node?: string | null }>;

function ednOfOp({ index, process, type, f, key, value, timeNs, node }: Op): string {
  const name = process === 'nemesis' ? ' :process :nemesis,' : process < 0 ? '' : ` :process ${process},`;
  const time = Number.isNaN(timeNs) ? '' : `, :time ${timeNs}`;
  const home = node === undefined ? '' : `, :node ${edn(node)}`;
  const options: EdnOptions = { keywordsFirst: f === 'txn' };
  const text = key === undefined ? edn(value, options) : `[${edn(key)} ${edn(value, options)}]`;
  return `{:index ${index}, :type :${type},${name} :f ${edn(f, { keyword: true })}, :value ${text}${time}${home}}`;
}

/**
 * Writes a history piece by piece: as EDN if the name ends in `.edn`, else as JSON lines.
 *
 * ```ts
 * import { readTable, writeTable } from 'ballotproof/checker';
 *
 * const { table } = await readTable('history.jsonl');
 * await writeTable('for-jepsen.edn', table);
 * ```
 */
export async function writeTable(path: string, table: OperationTable): Promise<void> {
  const lines = /\.edn$/i.test(path) ? ednLines(table) : jsonLines(table);
  await pipeline(Readable.from(inPieces(lines)), createWriteStream(path));
}

const pieceLength = 2 ** 16;

/** Batches lines, because writing them to a stream one by one is slow. */
function* inPieces(lines: Iterable<string>): Generator<string> {
  let piece = '';
  for (const line of lines) {
    piece += line;
    if (piece.length < pieceLength) continue;
    yield piece;
    piece = '';
  }
  yield piece;
}
