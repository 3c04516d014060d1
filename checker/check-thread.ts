import { moduleUrl } from '#foundation';
import { defaultMemoryBytes } from './adapters/machine-memory.ts';
import type { FileCheck } from './check-file.ts';
import type { CheckTask } from './check-task.ts';
import type { CheckAnswer } from './check-worker.ts';
import { HistoryError } from './history/history-error.ts';
import { leastMemory } from './least-memory.ts';
import { runInWorker, type WorkerOutcome } from './limited-worker.ts';
import type { Progress } from './linearizability/budget.ts';
import { ModelError } from './models/model.ts';
import { ModelFileError } from './models/model-file.ts';

/** The limits of a check in a thread, how to stop it, and a callback for its progress. */
export type ThreadOptions = Readonly<{
  /** Time limit for the check, not counting reading the file. Default: 60 000. */
  timeLimitMs?: number | undefined;
  /**
   * Half is for the heap of the thread, half for typed arrays: the columns of the history and the deciders. Default: half of the
   * memory of the machine or container, at least 1 GiB.
   */
  memoryLimitBytes?: number | undefined;
  signal?: AbortSignal | undefined;
  /** Called about twice a second. */
  onProgress?: ((progress: Progress) => void) | undefined;
}>;

/**
 * Checks a history in a thread with hard limits. If the time or the memory runs out, or `signal` aborts, the verdict is `unknown`
 * and repeats the last progress, unless a violation is known by then. `known`: one that is known beforehand. A file that cannot fit into the memory is not read.
 * @throws HistoryError if there is no history, ModelError if the model does not fit it
 */
export async function checkInThread(
  { history, question }: Pick<CheckTask, 'history' | 'question'>,
  { timeLimitMs = 60_000, memoryLimitBytes = defaultMemoryBytes(), signal, onProgress }: ThreadOptions,
  known: FileCheck | null = null,
): Promise<FileCheck> {
  const neededBytes = 'path' in history ? 2 * (await leastHalf(history.path)) : 0;
  if (neededBytes > memoryLimitBytes && signal?.aborted !== true) {
    const [needed, limit] = [neededBytes, memoryLimitBytes].map((bytes) => Math.ceil(bytes / 2 ** 20));
    const reason = `The history needs more than ${needed} MB of memory, and the limit is ${limit} MB. Raise the memory limit, or check a shorter history.`;
    return {
      verdict: { kind: 'unknown', reasonId: 'checkLimit', reasons: [reason], model: question.model ?? 'auto' },
      file: null,
    };
  }
  const task: CheckTask = { history, question, timeLimitMs, memoryLimitBytes: memoryLimitBytes / 2 };
  const url = moduleUrl('checker/check-worker.ts');
  const limits = { timeLimitMs, heapLimitBytes: memoryLimitBytes / 2, signal };
  const outcome = await runInWorker<CheckAnswer, Progress>(url, task, limits, onProgress);
  if (outcome.kind === 'answer' && !isTooLarge(outcome.answer)) {
    const check = checkOf(outcome.answer);
    return check.verdict.kind === 'unknown' ? (known ?? check) : check;
  }
  const stopped =
    outcome.kind === 'stopped'
      ? outcome
      : ({ kind: 'stopped', by: 'memory', progress: null, subject: null, known: null } as const);
  const found = stopped.known === null ? known : checkOf(stopped.known);
  if (found?.verdict.kind === 'invalid') {
    const evidence = [...found.verdict.evidence, `${endings[stopped.by]} before the violation was explained.`];
    return { ...found, verdict: { ...found.verdict, evidence } };
  }
  const reasons = [reasonOf(stopped, { timeLimitMs, memoryLimitBytes }), ...reached(stopped.progress)];
  const reasonId = signal?.aborted === true ? 'cancelled' : 'checkLimit';
  return {
    verdict: { kind: 'unknown', reasons, reasonId, model: stopped.subject ?? question.model ?? 'auto' },
    file: null,
  };
}

const endings = { time: 'The time ran out', memory: 'The memory ran out', signal: 'The check was stopped' } as const;

/** The heap and the typed arrays each get half of the limit, so the larger of the two determines the limit needed. */
async function leastHalf(path: string): Promise<number> {
  const least = await leastMemory(path);
  return least === null ? 0 : Math.max(least.columnBytes, least.heapBytes);
}

/** True if the history was rejected only because it does not fit in memory. */
function isTooLarge(answer: CheckAnswer): boolean {
  return answer.kind === 'no-history' && answer.code === 'HISTORY_TOO_LARGE';
}

function checkOf(answer: CheckAnswer): FileCheck {
  switch (answer.kind) {
    case 'checked':
      return answer.check;
    case 'no-history':
      throw new HistoryError(answer.code, answer.message, answer.line === null ? {} : { line: answer.line });
    case 'no-model':
      throw new ModelError(answer.message);
    case 'no-model-file':
      throw new ModelFileError(answer.message);
  }
}

type Stopped = WorkerOutcome<CheckAnswer, Progress> & { kind: 'stopped' };

function reasonOf(
  { by }: Stopped,
  { timeLimitMs, memoryLimitBytes }: Pick<CheckTask, 'timeLimitMs' | 'memoryLimitBytes'>,
): string {
  switch (by) {
    case 'time':
      return `The checker did not answer within ${timeLimitMs} ms. Raise the time limit, or check fewer operations per key.`;
    case 'memory':
      return `Reading and checking needed more than ${Math.round(memoryLimitBytes / 2 ** 20)} MB of memory. Raise the memory limit, or check a shorter history.`;
    case 'signal':
      return 'The check was stopped before it finished.';
  }
}

/** The last progress before the thread was stopped. */
function reached(progress: Progress | null): readonly string[] {
  if (progress === null) return [];
  const { done, total, remainingMs } = progress;
  const rest = remainingMs === null ? '' : `, with about ${Math.ceil(remainingMs / 1000)} s left`;
  return [`The last progress was ${done} of ${total} operations${rest}.`];
}
