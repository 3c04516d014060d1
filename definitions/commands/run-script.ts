import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { orElse, type Secrets } from '#foundation';
import type { CommandEnd } from '#interfaces';
import { secretVariables } from '../nodes/secrets.ts';

/** A command that prints without end must not fill the memory. */
const outputLengthMax = 2 ** 24;

/** Runs a shell script on this machine. The script and all that it has started end when `signal` aborts. */
export async function runScript(script: string, secrets: Secrets, signal: AbortSignal): Promise<CommandEnd> {
  signal.throwIfAborted();
  const env = { ...process.env, ...secretVariables(secrets) };
  const child = spawn('/bin/sh', ['-c', script], { env, detached: true });
  const end = (): void => {
    orElse(() => child.pid !== undefined && process.kill(-child.pid, 'SIGKILL'), false);
    // A process that has left the group may keep the pipes open.
    for (const stream of [child.stdout, child.stderr]) stream.destroy();
  };
  signal.addEventListener('abort', end, { once: true });
  child.stdin.end();
  const printed = { stdout: '', stderr: '' };
  for (const name of ['stdout', 'stderr'] as const) {
    child[name].setEncoding('utf8').on('data', (text: string) => {
      if (printed[name].length < outputLengthMax) printed[name] += text;
    });
  }
  const [code, endedBy] = (await once(child, 'close')) as [number | null, string];
  return { exit: code === null ? { signal: endedBy } : { code }, ...printed };
}
