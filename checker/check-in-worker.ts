import type { HistoryQuestion, HistoryVerdict } from './check-history.ts';
import { checkInThread, type ThreadOptions } from './check-thread.ts';
import type { Mapping } from './history/fields/mapping.ts';
import { type GivenHistory, tableOfRecords } from './history/table-of-records.ts';

export type WorkerCheckOptions = HistoryQuestion & Mapping & ThreadOptions;

/**
 * Runs `checkHistory` in a worker thread with hard limits: if the time or the memory runs out, or `signal` aborts, the
 * thread is stopped and the verdict is `unknown`, unless a violation is known by then. `model` is a name, or the path of a module that exports a model by default.
 *
 * ```ts
 * import { checkInWorker, readTable } from 'ballotproof/checker';
 *
 * const { table } = await readTable('history.jsonl');
 * const verdict = await checkInWorker(table, { model: 'register', timeLimitMs: 10_000 });
 * console.log(verdict.kind); // → valid
 * ```
 * @throws ModelError if the model is unknown or does not fit the history
 * @throws HistoryError if a process invokes an operation before its previous one has completed
 */
export async function checkInWorker(
  history: GivenHistory,
  {
    timeLimitMs,
    memoryLimitBytes,
    signal,
    onProgress,
    fields,
    outcomes,
    ignoreFields,
    order,
    ...question
  }: WorkerCheckOptions = {},
): Promise<HistoryVerdict> {
  const limits = { timeLimitMs, memoryLimitBytes, signal, onProgress };
  const table = tableOfRecords(history, { fields, outcomes, ignoreFields, order });
  return (await checkInThread({ history: table, question }, limits)).verdict;
}
