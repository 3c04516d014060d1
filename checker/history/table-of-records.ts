import type { Mapping } from './fields/mapping.ts';
import { RecordReader } from './formats/record-reader.ts';
import type { HistoryEvent } from './op.ts';
import type { OperationTable } from './operation-table.ts';
import { TableBuilder } from './table-builder.ts';

/** A history in memory: a table, events, or records in any shape that a JSON file may have. */
export type GivenHistory = OperationTable | readonly HistoryEvent[] | readonly object[];

/** Reads records in memory as those of a file. A table is returned as it is. @throws HistoryError with the number of the record */
export function tableOfRecords(history: GivenHistory, mapping: Mapping, keepsResults = false): OperationTable {
  if ('size' in history) return history;
  const records = new RecordReader(new TableBuilder(), mapping, keepsResults);
  for (const [item, record] of history.entries()) records.add(record, { file: '', line: item + 1, column: 1, item });
  records.end();
  return records.withDoubts(records.builder.build(), 'the history');
}
