import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import type { Secrets } from '#foundation';
import { DefiniteFailure, type Session } from '../definition/definition.ts';
import { excerpt, secretVariables } from '../definition/secrets.ts';

/** A program that connects to a node. `command` is a shell command. */
export type ClientProgram = Readonly<{
  command: string;
  folder: string;
  /** The program gets them in its environment, and they are hidden in its output (default: none). */
  secrets?: Secrets;
}>;

/** The program's output is not a valid result. */
export class NonsenseError extends Error {
  override readonly name = 'NonsenseError';
}

/** The program ended by itself. */
export class EndedError extends Error {
  override readonly name = 'EndedError';
}

type Result = Readonly<{ type: 'ok' | 'fail' | 'info'; value?: unknown; error?: unknown }>;

/** The operations whose result is their value. A result without one may have it under another name. */
const returnsValue: readonly string[] = ['read', 'dequeue', 'drain', 'txn'];

/**
 * A client in any language. It reads operations from its standard input and writes their results to its standard output,
 * one JSON object per line. docs/your-own-system.md describes both.
 */
export class ProgramSession implements Session {
  readonly #child: ChildProcessWithoutNullStreams;
  readonly #secrets: Secrets;
  #answer: PromiseWithResolvers<string> | null = null;
  #lastError = '';
  #end: Error | null = null;

  constructor({ command, folder, secrets = {} }: ClientProgram) {
    this.#secrets = secrets;
    // Its process group can be killed as a whole, and Ctrl-C reaches only this program.
    this.#child = spawn('/bin/sh', ['-c', `exec ${command}`], {
      cwd: folder,
      env: { ...process.env, PYTHONUNBUFFERED: '1', ...secretVariables(secrets) },
      detached: true,
    });
    this.#child.stdin.on('error', () => undefined); // its exit is reported below
    this.#child.on('error', (error) => this.#stop(error));
    this.#child.on('close', (status, signal) => {
      const how = status === null ? `was ended by ${signal}` : `ended with status ${status}`;
      const why = this.#lastError === '' ? '' : `: ${this.#lastError}`;
      this.#stop(new EndedError(`the client program ${how}${why}`));
    });
    createInterface({ input: this.#child.stdout }).on('line', (line) => this.#answer?.resolve(line));
    createInterface({ input: this.#child.stderr }).on('line', (line) => {
      if (line.trim() !== '') this.#lastError = excerpt(line, secrets);
    });
  }

  async perform(f: string, value: unknown, key?: string): Promise<unknown> {
    if (this.#end !== null) throw this.#end;
    const answer = Promise.withResolvers<string>();
    this.#answer = answer;
    this.#child.stdin.write(`${JSON.stringify({ f, ...(key !== undefined && { key }), value })}\n`);
    const result = resultOf(await answer.promise, this.#secrets);
    if (result.type === 'ok' && !('value' in result) && returnsValue.includes(f) && Object.keys(result).length > 1) {
      throw new NonsenseError(`the result of a ${f} has other fields, but no "value"; write {"type":"ok","value":5}`);
    }
    if (result.type === 'ok') return result.value ?? null;
    const error = typeof result.error === 'string' ? result.error : 'the client program gave no reason';
    throw result.type === 'fail' ? new DefiniteFailure(error) : new Error(error);
  }

  close(): void {
    const { pid } = this.#child;
    if (pid === undefined || this.#end !== null) return;
    try {
      process.kill(-pid, 'SIGKILL');
    } catch {
      // It has ended by itself.
    }
  }

  #stop(error: Error): void {
    this.#end ??= error;
    this.#answer?.reject(error);
  }
}

/** @throws NonsenseError */
function resultOf(line: string, secrets: Secrets): Result {
  let result: unknown;
  try {
    result = JSON.parse(line);
  } catch {
    result = null;
  }
  if (typeof result === 'object' && result !== null && 'type' in result) {
    const { type } = result;
    if (type === 'ok' || type === 'fail' || type === 'info') return { ...result, type };
  }
  throw new NonsenseError(
    `the client program wrote "${excerpt(line, secrets)}" instead of a result such as {"type":"ok","value":5}`,
  );
}
