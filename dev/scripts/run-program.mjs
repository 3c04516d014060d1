import { spawn } from 'node:child_process';
import { constants } from 'node:os';
import { delimiter, join } from 'node:path';
import { isatty } from 'node:tty';
import { fileURLToPath } from 'node:url';

/** The directory of package.json. */
export const projectRoot = join(fileURLToPath(import.meta.url), '../../..');

/** The directory where npm puts the executables of packages, including the project's Node. */
export const binDirectory = join(projectRoot, 'node_modules', '.bin');

/**
 * Runs a program in the foreground, in the project's directory and on the project's Node, and resolves with its exit status (128 +
 * n after signal n; 255 when it cannot be started). Signals to this process are forwarded to the program, and its messages to
 * the parent of this process. If this process is killed, the program ends, and then the command line `afterKill` runs.
 */
export async function runProgram(file, args, { cwd = projectRoot, path = projectPath(), env = {}, afterKill } = {}) {
  const stdio = ['inherit', 'inherit', 'inherit', ...(process.send === undefined ? [] : ['ipc'])];
  const child = spawn(file, args, { cwd, stdio, env: { ...process.env, ...env, PATH: path } });
  const sent = [];
  child.on('message', (message) => sent.push(new Promise((resolve) => process.send(message, resolve))));
  const stopPassingSignals = passSignalsOn(child);
  const tether = child.pid === undefined ? null : tetherOf(child.pid, afterKill, cwd);
  try {
    return await new Promise((resolve) => {
      child.once('error', (error) => {
        console.error(`${file} could not be started: ${error.message}`);
        resolve(255);
      });
      child.once('close', (status, signal) => resolve(status ?? 128 + constants.signals[signal]));
    });
  } finally {
    tether?.kill('SIGKILL');
    await Promise.all(sent);
    stopPassingSignals();
  }
}

/**
 * A shell that ends `pid` when this process has died. With `afterKill` it is killed too, because a command that may finish would give its
 * answer to nobody, and the next one would not report its findings.
 */
function tetherOf(pid, afterKill, cwd) {
  const end =
    afterKill === undefined
      ? 'kill -s TERM "$0" && sleep 1 && kill -s TERM "$0"'
      : 'kill -s KILL "$0" && sleep 1 && exec "$@"';
  const options = { cwd, detached: true, stdio: ['pipe', 'ignore', 'ignore'] };
  return spawn('/bin/sh', ['-c', `read -r _; ${end}`, String(pid), ...(afterKill ?? [])], options).on(
    'error',
    () => {},
  );
}

function projectPath() {
  return `${binDirectory}${delimiter}${process.env.PATH ?? ''}`;
}

function passSignalsOn(child) {
  const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'];
  const passOn = (signal) => {
    // A terminal sends Ctrl-C to the program too, and the program may treat a second one differently.
    if (signal !== 'SIGINT' || !isatty(0)) child.kill(signal);
  };
  for (const signal of signals) process.on(signal, passOn);
  return () => {
    for (const signal of signals) process.removeListener(signal, passOn);
  };
}
