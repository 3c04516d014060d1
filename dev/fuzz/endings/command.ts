import { type ChildProcess, spawn } from 'node:child_process';
import { appendFileSync } from 'node:fs';
import { constants } from 'node:os';
import { join } from 'node:path';
import { orElse } from '#foundation';
import type { Ending } from './law.ts';

/** This only ends a command that hangs. It is far more than a busy machine needs. */
const patienceMs = 180_000;
const lookEveryMs = 40;
/** A checkout takes this Node for an older one, so it starts its own Node as a child. */
const asOlderNode = `--import=data:text/javascript,Object.defineProperty(process.versions,'node',{value:'22.12.0'})`;

/** A running command of a checkout, with `--json`. */
export class Command {
  stdout = '';
  stderr = '';
  isCancelled = false;
  #status: Ending['status'] | null = null;
  #isHung = false;
  #wake = (): void => undefined;
  readonly #child: ChildProcess;

  constructor(
    checkout: string,
    words: readonly string[],
    { hasLauncher = false }: Readonly<{ hasLauncher?: boolean }> = {},
  ) {
    const program = [...(hasLauncher ? [asOlderNode] : []), join(checkout, 'bin/ballotproof.mjs')];
    // `cancelJob` may end any command as GitLab does.
    const env = { ...process.env, GITLAB_CI: 'true' };
    const child = spawn(process.execPath, [...program, ...words, '--json'], { env });
    this.#child = child;
    this.note(`$ ballotproof ${words.join(' ')}`);
    for (const stream of ['stdout', 'stderr'] as const) {
      child[stream].setEncoding('utf8').on('data', (text: string) => {
        this[stream] += text;
        this.note(text.trimEnd());
        this.#wake();
      });
    }
    // The child of a killed launcher keeps the output open.
    child.once('exit', (_, signal) => {
      if (hasLauncher && signal === 'SIGKILL') this.#status = 'killed';
    });
    child.once('close', (status, signal) => {
      this.#status = signal === 'SIGKILL' ? 'killed' : (status ?? 128 + constants.signals[signal ?? 'SIGTERM']);
      this.note(`status ${this.#status}`);
      this.#wake();
    });
  }

  /** Whether it has neither answered nor ended. */
  get isWorking(): boolean {
    return this.#status === null && this.stdout === '' && !this.#isHung;
  }

  get hasEnded(): boolean {
    return this.#status !== null;
  }

  /** Adds a line to `log.txt`. */
  note(line: string): void {
    appendFileSync('log.txt', `[${Math.round(performance.now())} ms, pid ${this.#child.pid}] ${line}\n`);
  }

  /** Sends a signal to these processes (default: the command). Returns whether one of them got it. */
  signal(signal: 'SIGTERM' | 'SIGKILL', targets: readonly Pick<ChildProcess, 'pid'>[] = [this.#child]): boolean {
    const hit = targets
      .map(({ pid }) => pid)
      .filter((pid) => pid !== undefined && orElse(() => process.kill(pid, signal), false));
    this.isCancelled ||= signal === 'SIGTERM' && hit.includes(this.#child.pid);
    this.note(`${signal} to ${hit.join(', ')}`);
    return hit.length > 0;
  }

  /** Waits until the condition holds or the command ends. It looks at once after each output. */
  async until(condition: () => boolean): Promise<void> {
    const endMs = performance.now() + patienceMs;
    while (!condition() && this.#status === null && !this.#isHung) {
      await new Promise<void>((wake) => {
        this.#wake = wake;
        setTimeout(wake, lookEveryMs);
      });
      this.#isHung = performance.now() > endMs;
    }
  }

  /** Waits for its end. */
  async ended(): Promise<Ending['status']> {
    await this.until(() => false);
    this.#child.kill('SIGKILL');
    return this.#status ?? 'hung';
  }
}
