import type { HistoryEvent, Op, OpType } from './op.ts';
import type { Operation } from './operation.ts';
import { endings, neverReturned, type OperationTable } from './operation-table.ts';
import { TableBuilder } from './table-builder.ts';

/**
 * Converts a history to a table. Nemesis ops only use up positions, so that a position equals an op's index.
 * @throws HistoryError HISTORY_UNPAIRED if a process does not alternate between invocations and completions
 */
export function tableOfOps(ops: readonly HistoryEvent[]): OperationTable {
  const builder = new TableBuilder();
  for (const { process, type, f, key = null, value, timeNs = null, node = null, answeredBy } of ops) {
    if (process === 'nemesis') builder.skip();
    else if (type === 'invoke') builder.invoke({ process, f, key, value, timeNs, node });
    else builder.complete({ process, type, f, key, value, timeNs, answeredBy });
  }
  return builder.build();
}

/** Converts `history`, a table or a list of events, to a table. @throws HistoryError HISTORY_UNPAIRED */
export function asTable(history: OperationTable | readonly HistoryEvent[]): OperationTable {
  return 'size' in history ? history : tableOfOps(history);
}

/** One row as an object, for explanations. The table does not store errors or the `final` flag. */
export function operationOfRow(table: OperationTable, row: number): Operation {
  const { times, homes } = table;
  const key = table.key[row] ?? -1;
  const output = table.output[row] ?? -1;
  const ret = table.ret[row] ?? neverReturned;
  const retNs = times?.retNs[row] ?? Number.NaN;
  const commit = table.commit?.[row] ?? -1;
  return {
    process: table.process[row] ?? -1,
    f: table.functions[table.f[row] ?? -1] ?? '',
    key: key < 0 ? null : (table.keys[key] ?? null),
    input: table.values[table.input[row] ?? -1],
    output: output < 0 ? undefined : table.values[output],
    type: endings[table.type[row] ?? -1] ?? 'info',
    invokeIndex: table.call[row] ?? -1,
    completeIndex: ret === neverReturned ? null : ret,
    invokeNs: timeOr(times?.callNs[row], table.call[row] ?? 0),
    completeNs: Number.isNaN(retNs) || ret === neverReturned ? null : retNs,
    node: homes?.nodes[homes.node[row] ?? -1] ?? null,
    ...(commit >= 0 && { commit }),
    error: null,
    final: false,
  };
}

/**
 * The events of a table in real-time order, as ops with indices from 0. If the table has no times, the index is used as
 * the time. Operations that never completed yield no completion.
 *
 * ```ts
 * import { opsOfTable, readTable } from 'ballotproof/checker';
 *
 * const { table } = await readTable('history.jsonl');
 * console.log([...opsOfTable(table)].map(({ type }) => type)); // → [ 'invoke', 'ok', 'invoke', 'ok' ]
 * ```
 */
export function* opsOfTable(table: OperationTable): Generator<Op> {
  let index = 0;
  let timeNs = 0;
  for (const event of eventsInOrder(table)) {
    const isCall = event >= 0;
    const row = isCall ? event : -event - 1;
    const { process, f, key, input, output, type, node } = operationOfRow(table, row);
    // An event without a time gets that of the event before it, so that time does not run backwards.
    timeNs = table.times === null ? index : timeOr((isCall ? table.times.callNs : table.times.retNs)[row], timeNs);
    const opType: OpType = isCall ? 'invoke' : type;
    yield {
      index,
      process,
      type: opType,
      f,
      ...(key === null ? {} : { key }),
      value: opType === 'ok' ? output : input,
      timeNs,
      ...(node === null ? {} : { node }),
    };
    index += 1;
  }
}

/** Yields `row` for an invocation and `-row - 1` for a completion, sorted in linear time with one cell per position. */
function* eventsInOrder({ size, call, ret }: OperationTable): Generator<number> {
  let positions = 0;
  for (let row = 0; row < size; row += 1) {
    const last = ret[row] === neverReturned ? (call[row] ?? 0) : (ret[row] ?? 0);
    if (last >= positions) positions = last + 1;
  }
  const none = neverReturned;
  const eventAt = new Int32Array(positions).fill(none);
  for (let row = 0; row < size; row += 1) {
    eventAt[call[row] ?? 0] = row;
    if (ret[row] !== neverReturned) eventAt[ret[row] ?? 0] = -row - 1;
  }
  for (const event of eventAt) if (event !== none) yield event;
}

function timeOr(timeNs: number | undefined, otherwise: number): number {
  return timeNs === undefined || Number.isNaN(timeNs) ? otherwise : timeNs;
}
