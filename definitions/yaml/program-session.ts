import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { isObject, orElse, type Secrets } from '#foundation';
import type { ClusterNode, SentRequest } from '#interfaces';
import { bundledWorkload, keysOfTransaction } from '#workloads';
import { newRequestId } from '../clients/request-id.ts';
import { DefiniteFailure, type Session } from '../definition.ts';
import { excerpt, secretVariables } from '../nodes/secrets.ts';
import { clientScript } from './client-script.ts';
import { jsonWithDigits } from './json-with-digits.ts';
import { keyNumber } from './key-number.ts';

/** A program that connects to a node. `command` is a shell command. */
export type ClientProgram = Readonly<{
  command: string;
  folder: string;
  /** The workload that it serves, as the definition names it. */
  workload: string;
  /** Whether it gets every key as a whole number, also in transactions (default: false). */
  hasNumberKeys?: boolean;
  /** The program gets them in its environment, and they are hidden in its output (default: none). */
  secrets?: Secrets;
  /** An error with this text means "not the leader" (default: none does). */
  followerText?: string | undefined;
  onRequest?: ClusterNode['onRequest'];
}>;

/** The program's output is not a valid result. */
export class NonsenseError extends Error {
  override readonly name = 'NonsenseError';
}

/** The program ended by itself. */
export class EndedError extends Error {
  override readonly name = 'EndedError';
}

type Result = Readonly<{
  type: 'ok' | 'fail' | 'info';
  value?: unknown;
  error?: unknown;
  errorKind?: unknown;
  node?: unknown;
}>;

/**
 * A client in any language. It reads operations from its standard input and writes their results to its standard output,
 * one JSON object per line. docs/client-programs.md describes both.
 */
export class ProgramSession implements Session {
  answeredBy: string | undefined;
  /** Whether an operation has failed with the `errorKind` `not-leader`. */
  hasMetFollower = false;
  readonly #child: ChildProcessWithoutNullStreams;
  readonly #secrets: Secrets;
  readonly #workload: string;
  readonly #hasNumberKeys: boolean;
  readonly #followerText: string | undefined;
  readonly #show: (f: string, line: string) => SentRequest;
  #answer: PromiseWithResolvers<string> | null = null;
  #lastError = '';
  #isKilled = false;
  #end: Error | null = null;

  constructor({
    command,
    folder,
    secrets = {},
    workload,
    hasNumberKeys = false,
    followerText,
    onRequest,
  }: ClientProgram) {
    this.#show = (f, line) => {
      const said = (): readonly string[] => (this.#lastError === '' ? [] : ['(stderr:', `${this.#lastError})`]);
      const request = { f, template: f, parts: () => [line, 'to the client program', `\`${command}\``, ...said()] };
      onRequest?.(request);
      return request;
    };
    this.#followerText = followerText;
    this.#workload = workload;
    this.#hasNumberKeys = hasNumberKeys;
    this.#secrets = secrets;
    // Its process group can be killed as a whole, and Ctrl-C reaches only this program.
    this.#child = spawn('/bin/sh', ['-c', clientScript(command)], {
      cwd: folder,
      env: { ...process.env, PYTHONUNBUFFERED: '1', ...secretVariables(secrets) },
      detached: true,
    });
    this.#child.stdin.on('error', () => undefined); // its exit is reported below
    this.#child.on('error', (error) => this.#stop(error));
    this.#child.on('exit', () => this.close()); // its children may keep the pipes open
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

  get hasEnded(): boolean {
    return this.#end !== null;
  }

  async perform(
    f: string,
    value: unknown,
    key?: string,
    { id }: Readonly<{ id: number }> = { id: newRequestId() },
  ): Promise<unknown> {
    this.answeredBy = undefined;
    if (this.#end !== null) throw this.#end;
    const answer = Promise.withResolvers<string>();
    this.#answer = answer;
    const rules = bundledWorkload(this.#workload)?.operations[f];
    const keys = this.#hasNumberKeys && rules?.access === 'transaction' ? keysOfTransaction(value) : [];
    const operation = {
      f,
      key: this.#hasNumberKeys && key !== undefined ? keyNumber(key) : key,
      value: withKeys(value, new Map(keys.map((name) => [name, keyNumber(name)]))),
      workload: this.#workload,
      requestId: id,
    };
    const line = JSON.stringify(operation);
    const shown = this.#show(f, line);
    this.#child.stdin.write(`${line}\n`);
    shown.answer = await answer.promise;
    const result = resultOf(shown.answer, this.#secrets);
    this.answeredBy = typeof result.node === 'string' ? result.node : undefined;
    // A result without a value may have it under another name.
    const needsValue = rules?.records === 'response' && rules.isValueOptional !== true;
    if (
      result.type === 'ok' &&
      !('value' in result) &&
      needsValue &&
      Object.keys(result).some((name) => name !== 'type' && name !== 'node')
    ) {
      throw new NonsenseError(`the result of a ${f} has other fields, but no "value"; write {"type":"ok","value":5}`);
    }
    if (result.type === 'ok')
      return withKeys(result.value ?? null, new Map(keys.map((name) => [keyNumber(name), name])));
    const error = typeof result.error === 'string' ? result.error : 'the client program gave no reason';
    const isFollower = this.#followerText !== undefined && error.includes(this.#followerText);
    const errorKind = isFollower ? 'not-leader' : result.errorKind;
    this.hasMetFollower ||= errorKind === 'not-leader';
    throw Object.assign(result.type === 'fail' ? new DefiniteFailure(error) : new Error(error), { errorKind });
  }

  close(): void {
    const { pid } = this.#child;
    if (pid === undefined || this.#isKilled) return;
    this.#isKilled = true;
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

/** A transaction whose keys are replaced. */
function withKeys(value: unknown, replacements: ReadonlyMap<unknown, unknown>): unknown {
  if (replacements.size === 0 || !Array.isArray(value)) return value;
  return value.map((micro: unknown) =>
    Array.isArray(micro) && replacements.has(micro[1]) ? micro.with(1, replacements.get(micro[1])) : micro,
  );
}

/** @throws NonsenseError */
function resultOf(line: string, secrets: Secrets): Result {
  const result = orElse(() => jsonWithDigits(line), null);
  if (isObject(result)) {
    const { type } = result;
    if (type === 'ok' || type === 'fail' || type === 'info') return { ...result, type };
  }
  throw new NonsenseError(
    `the client program wrote "${excerpt(line, secrets)}" instead of a result such as {"type":"ok","value":5}`,
  );
}
