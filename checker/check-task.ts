import type { FileCheck } from './check-file.ts';
import { checkHistory, type HistoryQuestion, type HistoryVerdict } from './check-history.ts';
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

/** What a check tells before its result. `onInvalid` gets a verdict without an explanation, which stands if the check is stopped. */
export type CheckListeners = Readonly<{
  onProgress: (progress: Progress) => void;
  onInvalid: (check: FileCheck) => void;
}>;

/** A history that has been read: its model, and the synchronous rest of the work. `rest` is that work as a task for another thread. */
export type ReadyCheck = Readonly<{
  model: string;
  file: FileCheck['file'];
  rest: Pick<CheckTask, 'history' | 'question'>;
  run: (listeners: CheckListeners) => FileCheck;
}>;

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
  const file = 'format' in read ? { ...read, fields: advised(read.fields), operations: countsOf(table) } : null;
  const asked = file === null ? question : { ...question, hasRealTime: file.hasRealTime };
  return {
    model: name,
    file,
    rest: { history: table, question: asked },
    run: ({ onProgress, onInvalid }) => ({
      verdict: checkHistory(table, {
        ...asked,
        model: own ?? model,
        timeLimitMs,
        memoryLimitBytes,
        onProgress,
        onInvalid: (verdict: HistoryVerdict) => onInvalid({ verdict, file }),
      }),
      file,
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
