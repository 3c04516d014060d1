import { UsageError } from '#foundation';
import { exitText } from '#harness/stored';
import type { Exit, System } from '#interfaces';
import type { NodeDriver } from '../drivers.ts';
import { logTail } from '../log-file.ts';

/** What runs the step. Its output is in `files.log` after `saveLog`. */
type Runner = Pick<NodeDriver, 'node' | 'signal' | 'saveLog'> & Readonly<{ files: Readonly<{ log: string }> }>;

const quoted = { lines: 3, length: 600 } as const;

/** The time that `once` may take. */
export function onceTimeoutMs({ readyTimeoutMs = 60_000 }: System): number {
  return readyTimeoutMs;
}

/** Waits for the end of `once`, and kills what is left of it. @throws UsageError unless it has succeeded in time */
export async function finishOnce(
  exited: Promise<Exit>,
  runner: Runner,
  system: System,
  signal?: AbortSignal,
): Promise<void> {
  const timeoutMs = onceTimeoutMs(system);
  const over = Promise.withResolvers<null>();
  const giveUp = (): void => over.resolve(null);
  const timer = setTimeout(giveUp, signal?.aborted === true ? 0 : timeoutMs);
  signal?.addEventListener('abort', giveUp);
  const exit = await Promise.race([exited, over.promise]).finally(() => {
    clearTimeout(timer);
    signal?.removeEventListener('abort', giveUp);
  });
  await runner.signal('SIGKILL');
  signal?.throwIfAborted();
  if (exit !== null && 'code' in exit && exit.code === 0) return;
  await runner.saveLog();
  const tail = await logTail(runner.files.log, quoted.lines).catch(() => '');
  const how =
    exit === null ? `did not end within ${timeoutMs / 1000} s; correct it, or raise "startSeconds"` : exitText(exit);
  const lines = tail
    .trim()
    .replaceAll(/\s*\n\s*/g, ' / ')
    .slice(-quoted.length);
  const output = lines === '' ? 'It printed nothing.' : `Its output ends with: ${lines}`;
  throw new UsageError(`${system.name}: "once" of ${runner.node} ${how}. ${output}`);
}
