import { spawn } from 'node:child_process';

/** The first interrupt asks the command to end, and the second aborts it. If it has to be killed, its watchdog removes its nodes. */
const script = `trap '' INT TERM HUP; read -r _
kill -s INT "$0" && sleep 1 && kill -s INT "$0" && sleep 1; kill -s KILL -- "-$0"`;

/**
 * Ends a detached command within two seconds, when `signal` aborts or this process dies. A shell does it, because this process may be killed and
 * the command may hang. Dispose it when the command has ended.
 */
export function tether(pid: number, signal: AbortSignal): Disposable {
  const shell = spawn('/bin/sh', ['-c', script, String(pid)], {
    cwd: '/',
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  });
  const hasShell = (): boolean => shell.pid !== undefined && shell.exitCode === null && shell.signalCode === null;
  const cut = (): void => void (hasShell() ? shell.stdin.destroy() : killGroup(pid));
  shell.on('error', () => undefined); // `cut` works without it
  if (signal.aborted) cut();
  signal.addEventListener('abort', cut);
  return {
    [Symbol.dispose]: () => {
      signal.removeEventListener('abort', cut);
      if (hasShell()) killGroup(shell.pid);
    },
  };
}

/** Kills the processes that are left in the group of a detached child. */
export function killGroup(pid: number | undefined): void {
  try {
    if (pid !== undefined) process.kill(-pid, 'SIGKILL');
  } catch {
    // None is left.
  }
}
