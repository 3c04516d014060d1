import { type ChildProcess, spawn } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';

/** The first interrupt asks the command to end, and the second aborts it. */
const script = `trap '' INT TERM HUP; read -r _
kill -s INT "$0" && sleep 1 && kill -s INT "$0" && sleep 1; kill -s KILL -- "-$0"; exec "$@"`;
/** An answer waits this long for the removal of nodes, which goes on without it. */
const cleanWaitMs = 700;
const verdictStatusMax = 2;

/**
 * Ends a detached command within two seconds, when `signal` aborts or this process dies. A shell does it, because this process may be killed and
 * the command may hang. The command line `clean` removes the nodes of a killed or failed command. Dispose of it when the command has ended.
 */
export function tether(
  child: Pick<ChildProcess, 'pid' | 'exitCode' | 'once'>,
  { signal, clean }: Readonly<{ signal: AbortSignal; clean: readonly string[] }>,
): AsyncDisposable | null {
  const { pid } = child;
  if (pid === undefined) return null;
  const shell = spawn('/bin/sh', ['-c', script, String(pid), ...clean], {
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  });
  const ended = new Promise((resolve) => shell.once('exit', resolve).once('error', resolve));
  const hasShell = (): boolean => shell.pid !== undefined && shell.exitCode === null && shell.signalCode === null;
  const cut = (): void => void (hasShell() ? shell.stdin.destroy() : killGroup(pid));
  if (signal.aborted) cut();
  signal.addEventListener('abort', cut);
  const hasVerdict = (): boolean => child.exitCode !== null && child.exitCode <= verdictStatusMax;
  // The helpers of a killed command would keep its stderr open.
  child.once('exit', () => hasVerdict() || cut());
  return {
    async [Symbol.asyncDispose]() {
      signal.removeEventListener('abort', cut);
      if (!hasVerdict()) await Promise.race([ended, sleep(cleanWaitMs)]);
      else if (hasShell()) killGroup(shell.pid);
    },
  };
}

function killGroup(pid: number | undefined): void {
  try {
    if (pid !== undefined) process.kill(-pid, 'SIGKILL');
  } catch {
    // None is left.
  }
}
