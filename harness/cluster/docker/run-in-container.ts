import { addAbortSignal } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import type Docker from 'dockerode';
import { hiddenSecrets, OperatingError, type Secrets, UsageError } from '#foundation';
import { withoutHeaders } from './container-output.ts';

/** The time limit of a script beside a node. */
export const scriptTimeoutMs = 30_000;

/** Runs a shell script in a running container, and returns its output. @throws OperatingError unless it ends with status 0 */
export async function runInContainer(container: Docker.Container, script: string, secrets: Secrets): Promise<string> {
  const abortSignal = AbortSignal.timeout(scriptTimeoutMs);
  const execution = await container.exec({ Cmd: ['/bin/sh', '-c', script], AttachStdout: true, AttachStderr: true });
  const stream = addAbortSignal(abortSignal, await execution.start({ abortSignal }));
  const printed = hiddenSecrets(withoutHeaders(await buffer(stream)).toString(), secrets);
  const { ExitCode: status } = await execution.inspect();
  if (status === 0) return printed;
  throw scriptFailure({ status, printed, hasShell: !/exec failed.*"\/bin\/sh".*no such file/s.test(printed) });
}

export function scriptFailure({
  status,
  printed,
  hasShell,
}: Readonly<{ status: number | null; printed: string; hasShell: boolean }>): OperatingError {
  if (!hasShell) {
    return new UsageError(
      'a fault runs a script in the container of a node, but its image has no /bin/sh. Use an image with a shell.',
    );
  }
  return new OperatingError('SCRIPT_FAILED', `a fault script exited with status ${status}: ${printed.trim()}`);
}
