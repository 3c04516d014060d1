import type { FileCheck } from './check-file.ts';
import { checkHistory, type HistoryQuestion } from './check-history.ts';
import { type FieldsRead, withCommitAdvice } from './history/fields/describe-fields.ts';
import { endings, type OperationTable } from './history/operation-table.ts';
import { type ReadOptions, readTable } from './history/read-table.ts';
import { knownModel } from './known-models.ts';
import type { Progress } from './linearizability/budget.ts';
import { modelFor } from './model-for.ts';
import { isModelFile, modelOfFile } from './models/model-file.ts';
import type { Counts } from './statistics/summarize-operations.ts';

/** A history or its path, the question and the limits. */
export type CheckTask = Readonly<{
  history: OperationTable | (Readonly<{ path: string }> & ReadOptions);
  question: HistoryQuestion;
  timeLimitMs: number;
  memoryLimitBytes: number;
}>;

/** A history that has been read: its model, and the synchronous rest of the work. */
export type ReadyCheck = Readonly<{ model: string; run: (onProgress: (progress: Progress) => void) => FileCheck }>;

/**
 * Reads the history of a task, and then its model if that is a file. `onImport` is called before any code of that file runs.
 * @throws HistoryError, ModelError; `run` also throws TransactionError
 */
export async function readyCheck(
  { history, question, timeLimitMs, memoryLimitBytes }: CheckTask,
  onImport?: () => void,
): Promise<ReadyCheck> {
  const { table, ...read } =
    'path' in history ? await readTable(history.path, { ...history, memoryLimitBytes }) : { table: history };
  const { model } = question;
  const isOwn = model !== undefined && isModelFile(model);
  if (isOwn) onImport?.();
  const own = isOwn ? await modelOfFile(model) : null;
  const name = own?.name ?? (model === undefined ? modelFor(table, question) : knownModel(model));
  const mayStateCommits =
    own === null && (name === 'list-append' || name === 'rw-register') && table.commit === undefined;
  const advised = (fields: FieldsRead | null): FieldsRead | null =>
    fields && mayStateCommits ? withCommitAdvice(fields) : fields;
  return {
    model: name,
    run: (onProgress) => ({
      verdict: checkHistory(table, {
        ...question,
        model: own ?? model,
        ...('hasRealTime' in read ? { hasRealTime: read.hasRealTime } : {}),
        timeLimitMs,
        memoryLimitBytes,
        onProgress,
      }),
      file: 'format' in read ? { ...read, fields: advised(read.fields), operations: countsOf(table) } : null,
    }),
  };
}

function countsOf({ type }: OperationTable): Counts {
  const counts = new Int32Array(endings.length);
  for (let row = 0; row < type.length; row += 1) {
    const ending = type[row] ?? 0;
    counts[ending] = (counts[ending] ?? 0) + 1;
  }
  const countOf = (ending: (typeof endings)[number]): number => counts[endings.indexOf(ending)] ?? 0;
  return { ok: countOf('ok'), fail: countOf('fail'), info: countOf('info') };
}
