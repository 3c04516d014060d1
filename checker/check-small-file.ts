import { stat } from 'node:fs/promises';
import { runInNewContext } from 'node:vm';
import { defaultMemoryBytes } from './adapters/machine-memory.ts';
import { type FileCheck, type FileCheckOptions, fileTask } from './check-file.ts';
import { readyCheck } from './check-task.ts';
import { isGzip } from './history/formats/text-chunks.ts';
import { isModelFile } from './models/model-file.ts';

/** A file of this size is read in a moment, and cannot fill the heap. */
const smallBytesMax = 2 * 2 ** 20;

/**
 * Gives the result of `checkFile` without a thread, whose start takes longer than most checks of a small file. This blocks the caller, so
 * the engine stops the check after `patienceMs`. The deciders get the usual limits, so the patience never changes a result.
 * @returns null if the caller must use `checkFile`: the file is large or compressed, there is a memory limit, the model is a
 *   user's code, or the check has not ended with a verdict
 */
export async function checkSmallFile(
  path: string,
  options: FileCheckOptions,
  patienceMs = 500,
): Promise<FileCheck | null> {
  const { timeLimitMs = 60_000, memoryLimitBytes, signal } = options;
  if (memoryLimitBytes !== undefined || signal?.aborted === true || isModelFile(options.model)) return null;
  try {
    const file = await stat(path);
    if (!file.isFile() || file.size > smallBytesMax || (await isGzip(path))) return null;
    const { run } = await readyCheck({
      ...fileTask(path, options),
      timeLimitMs,
      memoryLimitBytes: defaultMemoryBytes() / 2,
    });
    return within(patienceMs, () => run(() => undefined));
  } catch {
    return null; // `checkFile` reports every error
  }
}

/** @throws Error when the time is over */
function within<Result>(timeout: number, work: () => Result): Result {
  const result: Result = runInNewContext('work()', { work }, { timeout });
  return result;
}
