import { onlyRows, rowsOfKeys } from '../history/only-rows.ts';
import type { OperationTable } from '../history/operation-table.ts';
import { operationOfRow } from '../history/table-rows.ts';
import { anomalySentence, type VerdictToName } from './anomaly-sentence.ts';

/** A name must not cost the verdict, which is lost if the time or the memory runs out. */
const operationsMax = 200_000;
const bytesPerOperation = 2000;

/** The sentence that names the anomaly of a table. Null: it has no name, or its key has too many operations. */
export function tableAnomaly(whole: OperationTable, verdict: VerdictToName, memoryLimitBytes: number): string | null {
  const [first] = verdict.violations ?? [];
  const table = first
    ? onlyRows(
        whole,
        rowsOfKeys(whole, (key) => String(key) === String(first.key)),
      )
    : whole;
  if (table.size > Math.min(operationsMax, memoryLimitBytes / bytesPerOperation)) return null;
  const operations = Array.from({ length: table.size }, (_, row) => operationOfRow(table, row));
  // A table does not mark final reads. Those of a set are the reads after the last add.
  const lastAdd = verdict.model === 'set-full' ? operations.findLastIndex(({ f }) => f === 'add') : table.size;
  return anomalySentence(
    operations.map((operation, row) => (row > lastAdd ? { ...operation, final: true } : operation)),
    verdict,
  );
}
