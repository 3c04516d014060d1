import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { screenSize } from '#foundation';
import { endProcessGroup } from './end-process-group.ts';

/** The directory of package.json. */
export const projectDirectory: string = join(import.meta.dirname, '../../..');

/** The result and duration of a program. `status` is undefined if a signal ended it or it could not be started. */
export type ProgramResult = Readonly<{
  status: number | undefined;
  stdout: string;
  stderr: string;
  durationMs: number;
}>;

/** A running program. */
export type Program = Readonly<{
  pid: number | undefined;
  kill(signal: NodeJS.Signals): void;
  ended: Promise<ProgramResult>;
}>;

/** The program's directory (default: the project's), and changes to its environment; `undefined` removes a variable. */
export type ProgramOptions = Readonly<{ cwd?: string; env?: Readonly<Record<string, string | undefined>> }>;

export type ShellOptions = Readonly<{
  /** The directory for the files of one test. */
  directory: string;
  /** Holds one file per running program, named after its pid, so that the programs of a killed test can be found. */
  runningDirectory: string;
  /** Aborting it stops every program. */
  signal: AbortSignal;
}>;

/** Starts the programs of one test, and prints their commands and answers. Disposing it ends those that still run. */
export class Shell implements AsyncDisposable {
  readonly directory: string;
  readonly signal: AbortSignal;
  readonly #runningDirectory: string;
  readonly #running = new Set<number>();

  constructor({ directory, runningDirectory, signal }: ShellOptions) {
    this.directory = directory;
    this.signal = signal;
    this.#runningDirectory = runningDirectory;
    signal.addEventListener('abort', () => void this[Symbol.asyncDispose]());
  }

  get storeDirectory(): string {
    return join(this.directory, 'store');
  }

  /** @throws the signal's reason if it was aborted */
  start(
    [file = '', ...arguments_]: readonly string[],
    { cwd = projectDirectory, env = {} }: ProgramOptions = {},
  ): Program {
    this.signal.throwIfAborted();
    console.log(`  $ ${file === process.execPath ? 'node' : file} ${arguments_.join(' ')}`);
    // A separate process group lets us stop the program together with its children.
    const child = execa(file, arguments_, { cwd, env, reject: false, stdin: 'ignore', detached: true, cleanup: false });
    const { pid } = child;
    if (pid !== undefined) this.#noteStart(pid);
    const ended = child.then(({ exitCode, stdout, stderr, durationMs }) => {
      if (pid !== undefined) this.#noteEnd(pid);
      console.log(`  status ${exitCode} after ${Math.round(durationMs / 1000)} s${lastScreen(stdout)}`);
      return { status: exitCode, stdout, stderr, durationMs };
    });
    return { pid, kill: (name) => void child.kill(name), ended };
  }

  /** Runs a program to its end. */
  run(command: readonly string[], place?: ProgramOptions): Promise<ProgramResult> {
    return this.start(command, place).ended;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([...this.#running].map(endProcessGroup));
  }

  #noteStart(pid: number): void {
    this.#running.add(pid);
    writeFileSync(join(this.#runningDirectory, String(pid)), '');
  }

  #noteEnd(pid: number): void {
    this.#running.delete(pid);
    rmSync(join(this.#runningDirectory, String(pid)), { force: true });
  }
}

/** The last lines that a program printed, for the log. JSON is left out, because its end says little. */
function lastScreen(stdout: string): string {
  const lines = stdout === '' || stdout.startsWith('{') ? [] : stdout.split('\n').slice(-screenSize.lines);
  return lines.map((line) => `\n    ${line}`).join('');
}
