import { Worker } from 'node:worker_threads';
import { moduleUrl, UsageError } from '#foundation';
import { type GuardData, type GuardLimit, tickMs } from './guard-data.ts';
import { WatchedFolder } from './watched-folder.ts';

/** `store`: null if the command writes to none. `delayMs`: a command that ends earlier does not pay for a thread. */
export type GuardOptions = GuardLimit & Readonly<{ store: string | null; delayMs: number }>;

/** Makes a command end. It aborts the command when its working folder or its store disappears, and its thread kills a command that hangs. */
export class CommandGuard implements Disposable {
  /** That of the command which this process runs. */
  static current: CommandGuard | null = null;
  readonly #lost = new AbortController();
  readonly #beats = new Int32Array(new SharedArrayBuffer(8));
  readonly #signals = new Int32Array(new SharedArrayBuffer(4));
  readonly #resources = new DisposableStack();
  readonly #folders: Map<string, WatchedFolder>;

  constructor({ store, delayMs, ...limit }: GuardOptions) {
    const resources = this.#resources;
    const paths = store === null ? {} : { 'working folder': '.', store };
    this.#folders = new Map(
      Object.entries<string>(paths).map(([role, path]) => [role, resources.use(new WatchedFolder(path))]),
    );
    const beat = (): void => {
      Atomics.add(this.#beats, 0, 1);
      this.lostFolder();
    };
    const beating = setInterval(beat, tickMs).unref();
    resources.defer(() => clearInterval(beating));
    const start = (): void => {
      const workerData: GuardData = { ...limit, beats: this.#beats, signals: this.#signals };
      const thread = new Worker(moduleUrl('cli/guard/guard-thread.ts'), { workerData, execArgv: [] });
      thread.on('error', () => undefined).unref(); // the command works without it
      resources.defer(() => void thread.terminate());
    };
    if (delayMs === 0) start();
    else {
      const starting = setTimeout(start, delayMs).unref();
      resources.defer(() => clearTimeout(starting));
    }
    CommandGuard.current = this;
  }

  /** Aborts when a folder has disappeared. */
  get lost(): AbortSignal {
    return this.#lost.signal;
  }

  /** Looks now. Null: the folders are there. */
  lostFolder(): UsageError | null {
    for (const [role, folder] of this.#folders) {
      if (this.lost.aborted || !folder.isGone()) continue;
      this.#lost.abort(new UsageError(`the ${role} ${folder.path} was deleted or moved, so the command has stopped.`));
      this.noteSignals(2);
    }
    return this.lost.aborted ? (this.lost.reason as UsageError) : null;
  }

  /** For a command that is about to remove its store by itself. */
  releaseStore(): void {
    this.#folders.delete('store');
  }

  /** Until the result is disposed, the time does not count for the limit of the command. */
  outsideTimeLimit(): Disposable {
    Atomics.store(this.#beats, 1, 1);
    return { [Symbol.dispose]: () => void Atomics.store(this.#beats, 1, 0) };
  }

  /** Tells the thread how many interrupts were handled. With 2, the command is aborted. */
  noteSignals(count: 1 | 2): void {
    Atomics.store(this.#signals, 0, count);
  }

  [Symbol.dispose](): void {
    CommandGuard.current = null;
    this.#resources.dispose();
  }
}
