import type { HistoryQuestion, HistoryVerdict } from './check-history.ts';
import type { CheckTask } from './check-task.ts';
import { checkInThread, type ThreadOptions } from './check-thread.ts';
import type { HistoryFile, ReadOptions } from './history/read-table.ts';
import { isModelFile } from './models/model-file.ts';
import type { Counts } from './statistics/summarize-operations.ts';

export type FileCheckOptions = Omit<ReadOptions, 'keepsResults'> & Omit<HistoryQuestion, 'hasRealTime'> & ThreadOptions;

/** A summary of the file's contents, and the verdict. */
export type FileCheck = Readonly<{
  verdict: HistoryVerdict;
  /** Null: the check was stopped before the file was read. */
  file:
    | (Pick<HistoryFile, 'format' | 'events' | 'tornTail' | 'hasRealTime' | 'notes' | 'fields'> &
        Readonly<{ operations: Counts }>)
    | null;
}>;

/**
 * Reads and checks a history in a separate thread with hard limits. If the time or the memory runs out, or `signal`
 * aborts, the verdict is `unknown`, unless a violation is known by then. Half of the memory is for the thread's heap. The other half is for the deciders'
 * typed arrays, which thread limits do not count. `model` may be the path of a module that exports a model by default.
 *
 * ```ts
 * import { checkFile } from 'ballotproof/checker';
 *
 * const { verdict } = await checkFile('history.edn', { byKey: 'auto', timeLimitMs: 10_000 });
 * console.log(verdict.kind, verdict.kind === 'unknown' ? verdict.reasons : verdict.evidence);
 * ```
 * @throws HistoryError when the file holds no history or leaves the verdict open, ModelError when the model does not fit it
 */
export function checkFile(path: string, options: FileCheckOptions = {}): Promise<FileCheck> {
  return checkInThread(fileTask(path, options), options);
}

/** Sorts the options into those for reading and those for checking. */
export function fileTask(path: string, options: FileCheckOptions): Pick<CheckTask, 'history' | 'question'> {
  const { timeLimitMs: _time, memoryLimitBytes: _memory, signal: _signal, onProgress: _progress, ...rest } = options;
  const { format = 'auto', byKey = false, fields, outcomes, ignoreFields, order, ...question } = rest;
  const history = { path, format, byKey, fields, outcomes, ignoreFields, order };
  // Only the author of a model knows whether its pairs begin with a key, and which operations have a result.
  return isModelFile(question.model)
    ? { history: { ...history, byKey: byKey === true, keepsResults: true }, question }
    : { history, question };
}
