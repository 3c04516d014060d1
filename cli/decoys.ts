import { type ChildProcess, spawn } from 'node:child_process';

const renewMs = 2000;
/** GitLab lists the processes once, so a decoy has to outlast the few that are newer. */
const keptMax = 5;

/**
 * Keeps idle shells among the newest processes, and calls `onSigterm` when one of them gets that signal. GitLab cancels a job by sending it to
 * each process, the newest first, and waits up to 6 s for each. Paused nodes or supervisors would use up the job's time before the command's turn.
 */
export function startDecoys(onSigterm: () => void): Disposable {
  const shells: ChildProcess[] = [];
  const end = (): void => {
    clearInterval(timer);
    for (const shell of shells) shell.kill('SIGKILL');
  };
  const timer = setInterval(() => {
    // Its input closes when the command dies.
    const shell = spawn('/bin/sh', ['-c', 'read -r _', 'ballotproof-decoy'], {
      detached: true,
      stdio: ['pipe', 'ignore', 'ignore'],
    });
    shell
      .on('error', () => undefined)
      .once('exit', (_, signal) => {
        if (signal !== 'SIGTERM') return;
        end();
        onSigterm();
      });
    if (shells.push(shell) > keptMax) shells.shift()?.kill('SIGKILL');
  }, renewMs).unref();
  return { [Symbol.dispose]: end };
}
