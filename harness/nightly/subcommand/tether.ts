import { type ChildProcess, spawn } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';

/** The first signal asks the command to end, and the second aborts it. After SIGTERM it blames no node for an exit that a cancelled job explains. */
const script = `trap '' INT HUP; read -r _; trap '' TERM
kill -s TERM "$0" && sleep 1 && kill -s TERM "$0" && sleep 1; kill -s KILL -- "-$0"; exec "$@"`;
/** An answer waits this long for the removal of nodes, which goes on without it. */
const cleanWaitMs = 700;
const verdictStatusMax = 2;

/**
 * Ends a detached command within two seconds, when `signal` aborts or this process dies. A shell does it, because this process may be killed and
 * the command may hang. The command line `clean` removes the nodes of a killed or failed command. Dispose of it when the command has ended.
 */
export function tether(
  child: Pick<ChildProcess, 'pid' | 'exitCode' | 'signalCode' | 'once'>,
  { signal, clean }: Readonly<{ signal: AbortSignal; clean: readonly string[] }>,
): AsyncDisposable | null {
  const { pid } = child;
  if (pid === undefined) return null;
  const { promise: ended, resolve } = Promise.withResolvers<unknown>();
  const start = (): ChildProcess =>
    spawn('/bin/sh', ['-c', script, String(pid), ...clean], { detached: true, stdio: ['pipe', 'ignore', 'ignore'] })
      .once('error', resolve)
      .once('exit', (_, endedBy) => {
        if (endedBy !== 'SIGTERM' || hasVerdict()) return resolve(endedBy);
        // GitLab waits for each process that it cancels, so the shell obeys, and a new one takes its place.
        shell = start();
        if (signal.aborted || child.exitCode !== null || child.signalCode !== null) cut();
      });
  let shell = start();
  const hasShell = (): boolean => shell.pid !== undefined && shell.exitCode === null && shell.signalCode === null;
  const cut = (): void => void (hasShell() ? shell.stdin?.destroy() : killGroup(pid));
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
