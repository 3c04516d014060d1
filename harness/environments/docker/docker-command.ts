import { spawn } from 'node:child_process';
import { once } from 'node:events';
import type { Engine } from './engine.ts';
import { failureLines } from './failure-lines.ts';

const timeoutHours = 4;
const forceMs = 5_000;
const printedLengthMax = 100_000;

/**
 * Runs the user's `docker` command on `engine`, with the user's logins and plugins. Returns null if it succeeded, otherwise the cause as
 * one line. After an abort it ends the command and throws the reason.
 */
export async function dockerCommand(
  { variables }: Pick<Engine, 'variables'>,
  args: readonly string[],
  signal?: AbortSignal,
): Promise<string | null> {
  signal?.throwIfAborted();
  // A builder outside the engine would not see the engine's images, and would keep its result to itself.
  const env = { ...process.env, ...variables, BUILDX_BUILDER: '', BUILDKIT_PROGRESS: 'plain' };
  const child = spawn('docker', args, { env, stdio: ['ignore', 'pipe', 'pipe'] });
  let printed = '';
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding('utf8').on('data', (text: string) => {
      printed = `${printed}${text}`.slice(-printedLengthMax);
    });
  }
  const timeout = AbortSignal.timeout(timeoutHours * 3_600_000);
  try {
    await once(child, 'close', { signal: AbortSignal.any(signal === undefined ? [timeout] : [timeout, signal]) });
  } catch (error) {
    if (child.pid === undefined) return notStarted(error);
    child.kill('SIGTERM');
    if (child.exitCode === null && child.signalCode === null) {
      await once(child, 'exit', { signal: AbortSignal.timeout(forceMs) }).catch(() => child.kill('SIGKILL'));
    }
    for (const stream of [child.stdout, child.stderr]) stream.destroy();
    signal?.throwIfAborted();
    return `"docker ${args[0]}" did not finish within ${timeoutHours} hours`;
  }
  signal?.throwIfAborted(); // Ctrl-C also reaches the command
  if (child.exitCode === 0) return null;
  const cause = failureLines(printed).join(' | ').replace(/\.$/, '');
  return cause === '' ? `"docker ${args[0]}" ended with ${child.signalCode ?? `status ${child.exitCode}`}` : cause;
}

/** The cause when there is no `docker` command. */
export const noDockerCommand = 'the "docker" command is not on the PATH';

function notStarted(error: unknown): string {
  const isMissing = error instanceof Error && 'code' in error && error.code === 'ENOENT';
  return isMissing ? noDockerCommand : `the "docker" command cannot be started (${String(error)})`;
}
