import { execa } from 'execa';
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
  const env = { ...variables, BUILDKIT_PROGRESS: 'plain' };
  const child = execa('docker', args, {
    ...(signal !== undefined && { cancelSignal: signal }),
    env,
    stdin: 'ignore',
    all: true,
    timeout: timeoutHours * 3_600_000,
    forceKillAfterDelay: forceMs,
    reject: false,
  });
  // A plugin may outlive the stopped command and keep its output open.
  void child.once('exit', () => {
    if (child.killed) for (const stream of [child.stdout, child.stderr]) stream.destroy();
  });
  const ended = await child;
  signal?.throwIfAborted(); // Ctrl-C also reaches the command
  if (ended.exitCode === 0) return null;
  if (ended.code === 'ENOENT') return noDockerCommand;
  if (child.pid === undefined) return `the "docker" command cannot be started (${String(ended.cause)})`;
  if (ended.timedOut) return `"docker ${args[0]}" did not finish within ${timeoutHours} hours`;
  const cause = failureLines(ended.all.slice(-printedLengthMax)).join(' | ').replace(/\.$/, '');
  return cause === '' ? `"docker ${args[0]}" ended with ${ended.signal ?? `status ${ended.exitCode}`}` : cause;
}

/** The cause when there is no `docker` command. */
export const noDockerCommand = 'the "docker" command is not on the PATH';
