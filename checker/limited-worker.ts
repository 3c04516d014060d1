import { Worker } from 'node:worker_threads';
import { heapLimits } from './heap-limits.ts';

/** The limits of a worker, and a signal that stops it. */
export type WorkerLimits = Readonly<{
  /** Counted from the last message `started`. */
  timeLimitMs: number;
  /** For the heap of the thread. Typed arrays are not part of it. */
  heapLimitBytes: number;
  signal?: AbortSignal | undefined;
}>;

/**
 * Messages of a worker: its modules are loaded; for each task, the timed work has started (`subject` names it), its progress, what
 * is `known` even if the thread is stopped now, its answer. `heldBytes`: the memory that it then holds.
 */
export type WorkerMessage<Answer, Progress> =
  | Readonly<{ kind: 'loaded' }>
  | Readonly<{ kind: 'started'; subject?: string }>
  | Readonly<{ kind: 'progress'; progress: Progress }>
  | Readonly<{ kind: 'known'; answer: Answer }>
  | Readonly<{ kind: 'answer'; answer: Answer; heldBytes: number }>;

/** The outcome of a worker: its answer, or the limit that stopped it, with its last progress and subject, and what it knew. */
export type WorkerOutcome<Answer, Progress> =
  | Readonly<{ kind: 'answer'; answer: Answer }>
  | Readonly<{
      kind: 'stopped';
      by: 'time' | 'memory' | 'signal';
      progress: Progress | null;
      subject: string | null;
      known: Answer | null;
    }>;

/** A worker enforces its own time limit. If it fails to, it is terminated this much later. */
const graceMs = 2_000;
/** Starting a thread costs more than most checks, and each run has several. So one thread that holds little memory waits for more. */
const spareLimits = { heldBytes: 128 * 2 ** 20, waitMs: 120_000 } as const;

/** `kind`: its module and its limits. */
let spare: Readonly<{ worker: Worker; kind: string; timer: NodeJS.Timeout }> | null = null;

/**
 * Sends `task` to the module at `url`, in a thread with hard limits. The thread has ended or is idle when the promise settles, except after an
 * abort: then the promise settles immediately, and the thread ends soon after. Rethrows the thread's errors.
 */
export async function runInWorker<Answer, Progress>(
  url: URL,
  task: unknown,
  limits: WorkerLimits,
  onProgress?: (progress: Progress) => void,
): Promise<WorkerOutcome<Answer, Progress>> {
  const { timeLimitMs, heapLimitBytes, signal } = limits;
  if (signal?.aborted) return { kind: 'stopped', by: 'signal', progress: null, subject: null, known: null };
  const kind = `${heapLimitBytes} ${url.href}`;
  const used = takeSpare(kind);
  const worker = used ?? new Worker(url, { execArgv: [], resourceLimits: heapLimits(heapLimitBytes) });
  const { promise, resolve, reject } = Promise.withResolvers<WorkerOutcome<Answer, Progress>>();
  const loaded = Promise.withResolvers<void>();
  if (used !== null) loaded.resolve();
  let heldBytes = Infinity;
  let timer: NodeJS.Timeout | undefined;
  let last: Progress | null = null;
  let subject: string | null = null;
  let known: Answer | null = null;
  const stop = (by: 'time' | 'memory' | 'signal'): void =>
    resolve({ kind: 'stopped', by, progress: last, subject, known });
  const onAbort = (): void => stop('signal');
  signal?.addEventListener('abort', onAbort);
  const onMessage = (message: WorkerMessage<Answer, Progress>): void => {
    loaded.resolve();
    if (message.kind === 'answer') {
      heldBytes = message.heldBytes;
      resolve({ kind: 'answer', answer: message.answer });
    } else if (message.kind === 'started') {
      subject = message.subject ?? null;
      clearTimeout(timer);
      timer = setTimeout(() => stop('time'), timeLimitMs + graceMs);
    } else if (message.kind === 'known') {
      known = message.answer;
    } else if (message.kind === 'progress') {
      last = message.progress;
      onProgress?.(message.progress);
    }
  };
  const onError = (error: unknown): void => {
    loaded.resolve();
    if (isOutOfMemory(error)) stop('memory');
    else reject(error);
  };
  const onExit = (status: number): void =>
    onError(new Error(`the thread ended with status ${status} without a result`));
  worker.on('message', onMessage).on('error', onError).on('exit', onExit);
  try {
    worker.postMessage(task, []);
    return await promise;
  } finally {
    clearTimeout(timer);
    signal?.removeEventListener('abort', onAbort);
    if (heldBytes <= spareLimits.heldBytes && spare === null) {
      keepSpare(worker.off('message', onMessage).off('error', onError).off('exit', onExit), kind);
    } else {
      // Node can crash if a thread is terminated while it loads its modules, which may take a second.
      const gone = loaded.promise.then(() => worker.terminate());
      if (!signal?.aborted) await gone;
    }
  }
}

/** A spare thread does not keep the process alive. */
function keepSpare(worker: Worker, kind: string): void {
  worker.unref();
  spare = { worker, kind, timer: setTimeout(() => takeSpare(null), spareLimits.waitMs).unref() };
}

/** Ends the spare thread unless it is of this kind. */
function takeSpare(kind: string | null): Worker | null {
  const found = spare;
  spare = null;
  if (found === null) return null;
  clearTimeout(found.timer);
  found.worker.ref();
  if (found.kind === kind) return found.worker;
  void found.worker.terminate();
  return null;
}

function isOutOfMemory(error: unknown): boolean {
  return error instanceof Error && 'code' in error && error.code === 'ERR_WORKER_OUT_OF_MEMORY';
}
