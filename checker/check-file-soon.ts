import { stat } from 'node:fs/promises';
import { runInNewContext } from 'node:vm';
import { defaultMemoryBytes } from './adapters/machine-memory.ts';
import { checkFile, type FileCheck, type FileCheckOptions, fileTask } from './check-file.ts';
import { type ReadyCheck, readyCheck } from './check-task.ts';
import { checkInThread } from './check-thread.ts';
import { isGzip } from './history/formats/text-chunks.ts';
import { leastMemory } from './least-memory.ts';
import { isModelFile } from './models/model-file.ts';

/** A file of this size is read in a moment, and cannot fill the heap. Transactions need far more heap and time than single operations. */
const bytesMax = { transactions: 2 * 2 ** 20, operations: 64 * 2 ** 20 } as const;

/** How long the caller may be blocked by the check of a file of this size. */
function usualPatienceMs(bytes: number): number {
  return 700 + (20 * bytes) / 2 ** 20;
}

/**
 * Gives the result of `checkFile`, if possible without a thread, whose start takes longer than most checks. That blocks the caller, so
 * the engine stops the check when the patience ends, and a thread goes on with the table and with a violation that is already known. The
 * deciders get the usual limits, so the patience never changes a result.
 * @throws HistoryError, ModelError
 */
export async function checkFileSoon(
  path: string,
  options: FileCheckOptions,
  patienceMs: (bytes: number) => number = usualPatienceMs,
): Promise<FileCheck> {
  // `checkFile` reports every error.
  const read = await readHere(path, options).catch(() => null);
  if (read === null || options.signal?.aborted === true) return checkFile(path, options);
  const { run, rest, file } = read.ready;
  let known: FileCheck | null = null;
  const work = (): FileCheck =>
    run({
      onProgress: () => undefined,
      onInvalid: (found) => {
        known = found;
      },
    });
  try {
    const check: FileCheck = runInNewContext('work()', { work }, { timeout: Math.ceil(patienceMs(read.bytes)) });
    return check;
  } catch (error) {
    if (!hasCode(error, 'ERR_SCRIPT_EXECUTION_TIMEOUT')) return checkFile(path, options);
    return { ...(await checkInThread(rest, options, known)), file };
  }
}

/** Null if only a thread is safe: the file is large or compressed, there is a memory limit, or the model is a user's code. */
async function readHere(
  path: string,
  options: FileCheckOptions,
): Promise<Readonly<{ ready: ReadyCheck; bytes: number }> | null> {
  const { timeLimitMs = 60_000, memoryLimitBytes, signal } = options;
  if (memoryLimitBytes !== undefined || signal?.aborted === true || isModelFile(options.model)) return null;
  const file = await stat(path);
  if (!file.isFile() || file.size > bytesMax.operations || (await isGzip(path))) return null;
  if (file.size > bytesMax.transactions && (await leastMemory(path))?.heapBytes !== 0) return null;
  const task = { ...fileTask(path, options), timeLimitMs, memoryLimitBytes: defaultMemoryBytes() / 2 };
  return { ready: await readyCheck(task), bytes: file.size };
}

function hasCode(error: unknown, code: string): boolean {
  return typeof error === 'object' && error !== null && 'code' in error && error.code === code;
}
