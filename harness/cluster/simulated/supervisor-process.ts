import { type ChildProcess, type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import type { Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { fileTextOrNull, helperProgram, invariant, jsonOrNull, orElse } from '#foundation';
import { type SupervisorMessage, supervisorProgram } from '#simulator';
import { namespaces, unshare } from './namespaces.ts';

type Status = Readonly<{ code: number | null; signal: NodeJS.Signals | null }>;

/** The time that an abandoned supervisor has to save the logs and the data. */
const savingMs = 10_000;
/**
 * GitLab sends SIGTERM to the newest process first, and waits for its end. `unshare` and the first process of a namespace ignore that signal.
 * So their reaper starts after both, and its end by SIGTERM kills them.
 */
const reaperDelayMs = 100;
/** How long a supervisor waits for another run. */
const idleMs = 30_000;
/**
 * Without limits, V8 lets the heap grow for many minutes, and with tighter ones it collects too often. In a heap of this size, waking the
 * collector's threads costs more than they save. Each run needs the same code again, so none of it is dropped.
 */
const heapFlags = [
  '--min-semi-space-size=8',
  '--max-semi-space-size=8',
  '--initial-old-space-size=128',
  '--heap-growing-percent=50',
  '--no-flush-bytecode',
  '--single-threaded-gc',
];

/** `unshare` ends itself with the signal that ended its child. Some versions fail to do so for SIGKILL, and end with this line and status 1. */
const lineOfKill = /^unshare: .*sigprocmask/;

/** The warm supervisors, each with the timer that ends it. */
const idle = new Map<SupervisorProcess, NodeJS.Timeout>();
const ending = new Set<Promise<Status>>();

/** A supervisor in its namespaces. It ends with this process, and does not keep that alive while it waits for a run. */
export class SupervisorProcess {
  readonly #surroundings: string;
  readonly #child: ChildProcessWithoutNullStreams;
  #reaper: ChildProcess | null = null;
  readonly #lines: AsyncIterator<string>;
  readonly #ended: Promise<Status>;
  #isEnding = false;

  /** A warm one if it is like a new one, or else a new one. */
  static take(): SupervisorProcess {
    const now = surroundings();
    for (const supervisor of idle.keys()) {
      if (supervisor.#surroundings === now) return supervisor.#wake();
      void supervisor.end();
    }
    return new SupervisorProcess(now);
  }

  private constructor(inherited: string) {
    const found = namespaces();
    invariant('options' in found, 'the environment has checked the namespaces');
    const program = [process.execPath, ...heapFlags, fileURLToPath(supervisorProgram)];
    // Detached, so that Ctrl-C in the terminal reaches only the command.
    const child = spawn(unshare, [...found.options, ...program], { detached: true, stdio: 'pipe' });
    child.stdin.on('error', () => undefined); // it has ended, and its status says why
    let isKilled = false;
    createInterface({ input: child.stderr }).on('line', (line) => {
      if (lineOfKill.test(line)) isKilled = true;
      else process.stderr.write(`${line}\n`);
    });
    child.once('exit', () => void this.end());
    this.#surroundings = inherited;
    this.#child = child;
    this.#lines = createInterface({ input: child.stdout })[Symbol.asyncIterator]();
    let reaperEnd: Promise<Status> | undefined;
    const reaperStart = setTimeout(() => {
      this.#reaper = reaperOf(child.pid).once('exit', (_, signal) => signal === 'SIGTERM' && child.kill('SIGKILL'));
      reaperEnd = statusOf(this.#reaper);
    }, reaperDelayMs);
    this.#ended = statusOf(child).then(async (status) => {
      clearTimeout(reaperStart);
      this.#reaper?.kill('SIGKILL');
      await reaperEnd;
      return isKilled ? { code: null, signal: 'SIGKILL' } : status;
    });
  }

  send(line: string): void {
    if (!this.#isEnding) this.#child.stdin.write(`${line}\n`);
  }

  /** Null: it has ended, perhaps in the middle of a line. */
  async next(): Promise<SupervisorMessage | null> {
    const line = await this.#lines.next();
    return line.done === true ? null : (jsonOrNull(line.value) as SupervisorMessage | null);
  }

  /** Our path for one of the current run. The child is `unshare`, whose /proc has the supervisor as its process 1. */
  outside(path: string): string {
    return `/proc/${this.#child.pid}/root/proc/1/root${path}`;
  }

  /** Lets it wait for the next `take`. */
  keep(): void {
    if (this.#isEnding) return;
    idle.set(this, setTimeout(() => void this.end(), idleMs).unref());
    for (const handle of this.#handles) handle.unref();
  }

  /** Like `end`, but nobody reads its further messages. */
  async discard(): Promise<void> {
    await this.#lines.return?.();
    this.#child.stdout.resume();
    await this.end();
  }

  /** Abandons its run, if it has one, and waits until it is gone. */
  end(): Promise<Status> {
    if (this.#isEnding) return this.#ended;
    this.#isEnding = true;
    this.#wake();
    this.#child.stdin.end();
    const deadline = setTimeout(() => this.#child.kill('SIGKILL'), savingMs);
    ending.add(this.#ended);
    void this.#ended.then(() => {
      clearTimeout(deadline);
      ending.delete(this.#ended);
    });
    return this.#ended;
  }

  #wake(): this {
    clearTimeout(idle.get(this));
    if (idle.delete(this)) for (const handle of this.#handles) handle.ref();
    return this;
  }

  get #handles(): readonly (ChildProcess | Socket)[] {
    return [this.#child, this.#reaper]
      .filter((child) => child !== null)
      .flatMap((child) => [child, ...(child.stdio.filter(Boolean) as Socket[])]);
  }
}

/** Ends the warm supervisors and waits for them, so that their CPU time counts as that of this process. */
export async function endIdleSupervisors(): Promise<void> {
  for (const supervisor of idle.keys()) void supervisor.end();
  await Promise.all(ending);
}

/** What a new supervisor inherits. Its namespace does not get later mounts. */
function surroundings(): string {
  const mounts = lastingMounts(fileTextOrNull('/proc/self/mountinfo') ?? '');
  return JSON.stringify([orElse(() => process.cwd(), null), process.env, mounts]);
}

/** The lines of a `mountinfo`, without those that come and go with the containers of the machine. No run reads files there. */
export function lastingMounts(table: string): readonly string[] {
  const ofContainer = /\/[\da-f]{64}\b|^\/(var\/lib|run)\/(docker|containerd|containers|kubelet|netns)\//;
  return table.split('\n').filter((line) => !ofContainer.test(line.split(' ')[4] ?? ''));
}

/**
 * A supervisor ends by itself when this process is killed, unless it is stuck. Then this shell kills it. The shell works in the supervisor's
 * folder of /proc, which stays empty if another process gets the id.
 */
function reaperOf(pid: number | undefined): ChildProcess {
  const script = `cd /proc/$1 || exit; read -r _; n=0; while [ -e stat ]; do [ $((n += 1)) -gt $2 ] && { kill -KILL $1; exit; }; ${helperProgram('sleep')} 1; done`;
  const args = ['-c', script, 'ballotproof-reaper', String(pid), String(savingMs / 1000)];
  return spawn('/bin/sh', args, { detached: true, stdio: ['pipe', 'ignore', 'ignore'] });
}

/** A program that cannot be started closes too, with the negated error number as its code. */
function statusOf(child: ChildProcess): Promise<Status> {
  child.on('error', () => undefined);
  return new Promise((resolve) => child.once('close', (code, signal) => resolve({ code, signal })));
}
