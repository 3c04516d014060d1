import { constants } from 'node:os';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { fileURLToPath } from 'node:url';
import { jsonOrNull, packageRoot } from '#foundation';

/** A command of Ballotproof that runs in a container. */
export type RemoteCommand = Readonly<{
  /** The command line, without the program's name. */
  args: readonly string[];
  /** Each of them interrupts the command once, like Ctrl-C. */
  interrupts: readonly AbortSignal[];
  write(stream: 'stdout' | 'stderr', text: string): void;
  /** Receives the messages that the command sends to its parent process. `reply` sends one to the command. */
  send(message: unknown, reply: (answer: unknown) => void): void;
}>;

/** The standard streams of `commandStarter`. */
export type StarterStreams = Readonly<{ input: NodeJS.WritableStream; output: Readable }>;

type Report =
  | Readonly<{ kind: 'stdout' | 'stderr'; text: string }>
  | Readonly<{ kind: 'message'; message: unknown }>
  | Readonly<{ kind: 'end'; status: number | null; signal: NodeJS.Signals | null }>;

/**
 * A script for `node -e` in the container. Its first line of input is the command, with variables that the engine must not show. A further
 * line is a message for the command, or interrupts it if it is empty. So does the end of the input, which means that the user's process was killed.
 */
export const commandStarter = `
const report = (line) => process.stdout.write(JSON.stringify(line) + '\\n');
process.stdout.on('error', () => {});
setInterval(() => report(null), 5000).unref(); // shows that the container is alive
let child;
const input = require('readline').createInterface({ input: process.stdin });
input.on('close', () => {
  child?.kill('SIGINT');
  setTimeout(() => process.exit(), 60000).unref();
});
input.on('line', (line) => {
  if (child) return line === '' ? child.kill('SIGINT') : child.send(JSON.parse(line), () => {});
  const { args, env, cwd } = JSON.parse(line);
  require('fs').mkdirSync(cwd, { recursive: true });
  const options = { cwd, env: { PATH: process.env.PATH, ...env }, stdio: ['ignore', 'pipe', 'pipe', 'ipc'] };
  child = require('child_process').spawn(process.execPath, args, options);
  for (const kind of ['stdout', 'stderr']) child[kind].setEncoding('utf8').on('data', (text) => report({ kind, text }));
  child.on('message', (message) => report({ kind: 'message', message }));
  child.on('close', (status, signal) => {
    report({ kind: 'end', status, signal });
    process.stdout.write('', () => process.exit());
  });
});`;

/**
 * Lets `commandStarter` run the command, with the paths of this machine, and returns its exit status. Null: the streams ended before the
 * command.
 */
export async function followCommand(
  { input, output }: StarterStreams,
  command: RemoteCommand,
  env: Readonly<Record<string, string | undefined>>,
): Promise<number | null> {
  const { args, interrupts } = command;
  if (interrupts.some(({ aborted }) => aborted)) return 128 + constants.signals.SIGINT;
  const tell = (line: unknown): void => void input.write(`${JSON.stringify(line)}\n`);
  tell({ args: [fileURLToPath(new URL('bin/ballotproof.mjs', packageRoot)), ...args], env, cwd: process.cwd() });
  for (const signal of interrupts) signal.addEventListener('abort', () => void input.write('\n'));
  for await (const line of createInterface({ input: output })) {
    const report = jsonOrNull(line) as Report | null;
    if (report?.kind === 'end') return report.status ?? 128 + constants.signals[report.signal ?? 'SIGKILL'];
    if (report?.kind === 'message') command.send(report.message, tell);
    else if (report?.kind === 'stdout' || report?.kind === 'stderr') command.write(report.kind, String(report.text));
  }
  return null;
}
