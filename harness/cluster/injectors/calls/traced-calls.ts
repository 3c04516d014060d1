import { type ChildProcess, spawn } from 'node:child_process';
import { existsSync, realpathSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { identifyProcess, moduleUrl, OperatingError } from '#foundation';
import type { CallRule, NodeCalls, RuleHits } from '#interfaces';
import type { TracerAnswer, TracerQuestion, TracerState } from './protocol.ts';

export type TracedNode = Readonly<{
  node: string;
  /** The directory of the node, as its processes see it. Paths below it are reported relative to it. */
  directory: string;
  /** The pids of the running node on this machine. Their descendants are traced too. */
  processes(): Promise<readonly number[]>;
}>;

const answerTimeoutMs = 20_000;

/**
 * The system calls of a real node. The first `arm` starts a tracer, which is a process of its own because it blocks. A process stays traced
 * until it ends, and dies with the tracer. The tracer dies with this process.
 */
export class TracedCalls implements NodeCalls, AsyncDisposable {
  readonly #node: TracedNode;
  readonly #waiting: ((answer: TracerAnswer) => void)[] = [];
  #tracer: Readonly<{ child: ChildProcess; ended: Promise<void> }> | null = null;

  constructor(node: TracedNode) {
    this.#node = node;
  }

  async arm(rules: readonly CallRule[]): Promise<void> {
    const processes = (await this.#node.processes()).flatMap((pid) => identifyProcess(pid) ?? []);
    const { directory } = this.#node;
    this.#tracer ??= this.#start();
    await this.#ask({
      kind: 'arm',
      rules,
      processes,
      directory: existsSync(directory) ? realpathSync(directory) : directory,
    });
  }

  async disarm(): Promise<void> {
    if (this.#tracer !== null) await this.#ask({ kind: 'disarm' });
  }

  async hits(): Promise<readonly RuleHits[]> {
    return (await this.#ask({ kind: 'state' })).hits;
  }

  /** Whether a signal has stopped the node. The kernel shows the same state for that as for a short stop at a system call. */
  async isPaused(): Promise<boolean> {
    return this.#tracer !== null && (await this.#ask({ kind: 'state' }).catch(() => null))?.isPaused === true;
  }

  /** Ends the tracer, and with it all processes that it traces. */
  async [Symbol.asyncDispose](): Promise<void> {
    const tracer = this.#tracer;
    tracer?.child.kill('SIGKILL');
    await tracer?.ended;
  }

  #start(): Readonly<{ child: ChildProcess; ended: Promise<void> }> {
    const program = fileURLToPath(moduleUrl('harness/cluster/injectors/calls/main.ts'));
    // Detached, so that Ctrl-C in the terminal does not end it, and the node with it.
    const child = spawn(process.execPath, [program], { detached: true, stdio: ['ignore', 'ignore', 'pipe', 'ipc'] });
    let complaint = '';
    child.stderr?.on('data', (chunk: Buffer) => {
      complaint += chunk.toString();
    });
    child.on('message', (answer) => this.#waiting.shift()?.(answer as TracerAnswer));
    child.on('error', (error) => {
      complaint += String(error); // `close` follows
    });
    const ended = new Promise<void>((resolve) => {
      child.once('close', (code, signal) => {
        this.#tracer = null;
        const error = /^\w*Error.*/m.exec(complaint)?.[0] ?? `it ended with ${signal ?? `status ${code}`}`;
        for (const answer of this.#waiting.splice(0)) answer({ error });
        resolve();
      });
    });
    return { child, ended };
  }

  async #ask(question: TracerQuestion): Promise<TracerState> {
    const child = this.#tracer?.child;
    const { promise, resolve } = Promise.withResolvers<TracerAnswer>();
    const timer = setTimeout(() => {
      resolve({ error: `it did not answer within ${answerTimeoutMs} ms` });
      child?.kill('SIGKILL');
    }, answerTimeoutMs);
    if (child === undefined) resolve({ error: 'it has ended' });
    else {
      this.#waiting.push(resolve);
      child.send(question);
    }
    const answer = await promise.finally(() => clearTimeout(timer));
    if (!('error' in answer)) return answer;
    throw new OperatingError('TRACER_FAILED', `the tracer of ${this.#node.node} failed: ${answer.error}.`);
  }
}
