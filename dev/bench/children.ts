import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, openSync, readFileSync } from 'node:fs';

const patienceMs = 3_000;

/** The child processes of a benchmark. They are always killed when the benchmark ends. */
export class Children implements AsyncDisposable {
  readonly #running = new Set<ChildProcess>();
  readonly #killAll = (): void => {
    for (const child of this.#running) child.kill('SIGKILL');
  };

  constructor() {
    process.on('exit', this.#killAll);
  }

  /** Starts a process with additional environment variables `env`. Its output goes to `logPath`. */
  start(file: string, args: readonly string[], logPath: string, env: Readonly<Record<string, string>> = {}): Child {
    const log = openSync(logPath, 'a');
    const child = spawn(file, args, { stdio: ['ignore', log, log], env: { ...process.env, ...env } });
    closeSync(log);
    this.#running.add(child);
    let end: string | null = null;
    const ended = new Promise<void>((resolve) => {
      const onEnd = (how: string): void => {
        end = how;
        this.#running.delete(child);
        resolve();
      };
      child.once('error', (error) => onEnd(error.message));
      child.once('exit', (status, signal) => onEnd(signal ?? `status ${status}`));
    });
    return {
      pid: child.pid ?? null,
      stop: async () => {
        child.kill('SIGTERM');
        const lateKill = setTimeout(() => child.kill('SIGKILL'), patienceMs);
        await ended;
        clearTimeout(lateKill);
      },
      failure: () => (end === null ? null : `${file} ended with ${end}; last log lines: ${lastLines(logPath)}`),
    };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#killAll();
    process.off('exit', this.#killAll);
  }
}

export type Child = Readonly<{
  /** Null: it could not be started. */
  pid: number | null;
  /** Asks the process to end, and kills it after three seconds. */
  stop(): Promise<void>;
  /** Why the process ended. null: it is running. */
  failure(): string | null;
}>;

function lastLines(path: string): string {
  return readFileSync(path, 'utf8').trimEnd().split('\n').slice(-3).join(' | ');
}
