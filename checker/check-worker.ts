import { parentPort } from 'node:worker_threads';
import type { FileCheck } from './check-file.ts';
import { type CheckTask, readyCheck } from './check-task.ts';
import { HistoryError } from './history/history-error.ts';
import type { WorkerMessage } from './limited-worker.ts';
import type { Progress } from './linearizability/budget.ts';
import { ModelError } from './models/model.ts';
import { ModelFileError } from './models/model-file.ts';
import { TransactionError } from './transactions/transaction-error.ts';

/** The output of the worker. Errors are plain data, because classes do not pass between threads. */
export type CheckAnswer =
  | Readonly<{ kind: 'checked'; check: FileCheck }>
  | Readonly<{ kind: 'no-history'; code: HistoryError['code']; message: string; line: number | null }>
  | Readonly<{ kind: 'no-model' | 'no-model-file'; message: string }>;

async function perform(task: CheckTask): Promise<void> {
  const answer = await answerTo(task);
  const { heapUsed, external } = process.memoryUsage();
  tell({ kind: 'answer', answer, heldBytes: heapUsed + external });
}

async function answerTo(task: CheckTask): Promise<CheckAnswer> {
  const { history } = task;
  try {
    const { model, run } = await readyCheck(task, () => tell({ kind: 'started' }));
    tell({ kind: 'started', subject: model });
    const check = run({
      onProgress: (progress) => tell({ kind: 'progress', progress }),
      onInvalid: (known) => tell({ kind: 'known', answer: { kind: 'checked', check: known } }),
    });
    return { kind: 'checked', check };
  } catch (error) {
    if (error instanceof HistoryError) {
      const { code, message, line } = error;
      return { kind: 'no-history', code, message: withCause(message, error.cause), line };
    }
    if (error instanceof TransactionError) {
      return { kind: 'no-model', message: 'path' in history ? `${history.path}: ${error.message}` : error.message };
    }
    if (error instanceof ModelFileError) return { kind: 'no-model-file', message: error.message };
    if (error instanceof ModelError) return { kind: 'no-model', message: error.message };
    throw error;
  }
}

function withCause(message: string, cause: unknown): string {
  return cause instanceof Error ? `${message} Cause: ${cause.message}` : message;
}

function tell(message: WorkerMessage<CheckAnswer, Progress>): void {
  parentPort?.postMessage(message);
}

/** The worker thread of `checkFile` and `checkInWorker`. It checks one history at a time, and posts each result. */
tell({ kind: 'loaded' });
parentPort?.on('message', (task: CheckTask) => void perform(task));
