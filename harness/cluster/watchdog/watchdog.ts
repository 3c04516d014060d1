import { spawn } from 'node:child_process';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { moduleUrl } from '#foundation';

/** The controller never writes to the pipe, so `read` returns only when the controller has died. Until then Node is not started. */
const script = 'read -r line; exec "$@"';

/** Ends the faults of a run if its controller is killed. Dispose of it after the cluster. */
export function startWatchdog(runDirectory: string): AsyncDisposable {
  const command = [process.execPath, fileURLToPath(moduleUrl('harness/cluster/watchdog/main.ts'))];
  // Detached, so that it survives a signal to the process group of the controller.
  const shell = spawn('/bin/sh', ['-c', script, 'ballotproof-watchdog', ...command, resolve(runDirectory)], {
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  });
  const ended = new Promise((settle) => shell.once('close', settle).once('error', settle));
  return {
    async [Symbol.asyncDispose]() {
      shell.kill('SIGKILL');
      await ended;
    },
  };
}
