import { createReadStream, createWriteStream } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { UsageError } from '#foundation';

/** Whether `path` names standard input, or the pipe of a shell's `<(command)`. */
export function isStandardInput(path: string): boolean {
  return path === '-' || path === '/dev/stdin' || /^\/(?:dev|proc\/self)\/fd\/\d+$/.test(path);
}

/**
 * Calls `use` with a temporary copy of the input, because a history is read more than once. Errors name the input, not the copy.
 * After an abort the copy is empty or incomplete, and `use` has to notice `signal`.
 * @throws UsageError if the input is a terminal or cannot be copied
 */
export async function withStandardInput<Result>(
  path: string,
  signal: AbortSignal,
  use: (copy: string) => Promise<Result>,
): Promise<Result> {
  const isPipe = !['-', '/dev/stdin'].includes(path);
  const name = isPipe ? path : 'standard input';
  if (!isPipe && process.stdin.isTTY)
    throw new UsageError('standard input is a terminal. Pipe a file into it, or name the file.');
  const unwritable = (cause: unknown): never => {
    throw new UsageError(`${name} cannot be copied to ${tmpdir()}. Name a file instead, or set TMPDIR.`, { cause });
  };
  const directory = await mkdtemp(join(tmpdir(), 'ballotproof-input-')).catch(unwritable);
  const copy = join(directory, 'input');
  try {
    await pipeline(isPipe ? createReadStream(path) : process.stdin, createWriteStream(copy), { signal }).catch(
      (error: unknown) => signal.aborted || unwritable(error),
    );
    return await use(copy);
  } catch (error) {
    if (error instanceof Error) error.message = error.message.replaceAll(copy, name);
    throw error;
  } finally {
    await rm(directory, { recursive: true, force: true });
  }
}
