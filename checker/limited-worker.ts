import { Worker } from 'node:worker_threads';
import { heapLimits } from './heap-limits.ts';

/** The limits of a worker, and a signal that stops it. */
export type WorkerLimits = Readonly<{
  /** Counted from the message `started`. */
  timeLimitMs: number;
  /** For the heap of the thread. Typed arrays are not part of it. */
  heapLimitBytes: number;
  signal?: AbortSignal | undefined;
}>;

/** Messages of a worker: its modules are loaded, the timed work has started (`subject` names it), its progress, its answer. */
export type WorkerMessage<Answer, Progress> =
  | Readonly<{ kind: 'loaded' }>
  | Readonly<{ kind: 'started'; subject?: string }>
  | Readonly<{ kind: 'progress'; progress: Progress }>
  | Readonly<{ kind: 'answer'; answer: Answer }>;

/** The outcome of a worker: its answer, or the limit that stopped it, with its last progress and subject. */
export type WorkerOutcome<Answer, Progress> =
  | Readonly<{ kind: 'answer'; answer: Answer }>
  | Readonly<{ kind: 'stopped'; by: 'time' | 'memory' | 'signal'; progress: Progress | null; subject: string | null }>;

/** A worker enforces its own time limit. If it fails to, it is terminated this much later. */
const graceMs = 2_000;

/**
 * Runs the module at `url` in a thread with hard limits. The thread has ended when the promise settles, except after an
 * abort: then the promise settles immediately, and the thread ends soon after. Rethrows the thread's errors.
 */
export async function runInWorker<Answer, Progress>(
  url: URL,
  task: unknown,
  limits: WorkerLimits,
  onProgress?: (progress: Progress) => void,
): Promise<WorkerOutcome<Answer, Progress>> {
  const { timeLimitMs, heapLimitBytes, signal } = limits;
  if (signal?.aborted) return { kind: 'stopped', by: 'signal', progress: null, subject: null };
  const worker = new Worker(url, {
    workerData: task,
    execArgv: [],
    resourceLimits: heapLimits(heapLimitBytes),
  });
  const { promise, resolve, reject } = Promise.withResolvers<WorkerOutcome<Answer, Progress>>();
  const loaded = Promise.withResolvers<void>();
  for (const event of ['message', 'error', 'exit']) worker.once(event, () => loaded.resolve());
  let timer: NodeJS.Timeout | undefined;
  let last: Progress | null = null;
  let subject: string | null = null;
  const stop = (by: 'time' | 'memory' | 'signal'): void => resolve({ kind: 'stopped', by, progress: last, subject });
  const onAbort = (): void => stop('signal');
  signal?.addEventListener('abort', onAbort);
  worker.on('message', (message: WorkerMessage<Answer, Progress>) => {
    if (message.kind === 'answer') resolve(message);
    else if (message.kind === 'started') {
      subject = message.subject ?? null;
      timer = setTimeout(() => stop('time'), timeLimitMs + graceMs);
    } else if (message.kind === 'progress') {
      last = message.progress;
      onProgress?.(message.progress);
    }
  });
  worker.once('error', (error) => {
    if (isOutOfMemory(error)) stop('memory');
    else reject(error);
  });
  worker.once('exit', (status) => reject(new Error(`the thread ended with status ${status} without a result`)));
  try {
    return await promise;
  } finally {
    clearTimeout(timer);
    signal?.removeEventListener('abort', onAbort);
    // Node can crash if a thread is terminated while it loads its modules, which may take a second.
    const gone = loaded.promise.then(() => worker.terminate());
    if (!signal?.aborted) await gone;
  }
}

function isOutOfMemory(error: unknown): boolean {
  return error instanceof Error && 'code' in error && error.code === 'ERR_WORKER_OUT_OF_MEMORY';
}
