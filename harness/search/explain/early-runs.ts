import { type Asked, keyOf } from './experimenter.ts';

type Running = Readonly<{ unwanted: AbortController; ended: Promise<void> }>;

/** Makes each run once, and uses free workers for the runs that will probably be asked for next. */
export class EarlyRuns<Result> {
  readonly #perform: (asked: Asked, unwanted: AbortSignal) => Promise<Result>;
  readonly #running = new Map<string, Running>();
  readonly #ended = new Map<string, PromiseSettledResult<Result>>();

  constructor(perform: (asked: Asked, unwanted: AbortSignal) => Promise<Result>) {
    this.#perform = perform;
  }

  known(asked: Asked): Result | undefined {
    const ended = this.#ended.get(keyOf(asked));
    return ended?.status === 'fulfilled' ? ended.value : undefined;
  }

  /** Takes a run that was made elsewhere. */
  adopt(asked: Asked, value: Result): void {
    this.#ended.set(keyOf(asked), { status: 'fulfilled', value });
  }

  /** `likely` is asked again whenever a run ends. The error of a run is thrown only when that run is asked for. */
  async result(asked: Asked, workers: number, likely: () => Promise<readonly Asked[]>): Promise<Result> {
    for (;;) {
      const ended = this.#ended.get(keyOf(asked));
      if (ended?.status === 'rejected') throw ended.reason;
      if (ended !== undefined) return ended.value;
      const wanted = new Map([asked, ...(workers > 1 ? await likely() : [])].map((one) => [keyOf(one), one]));
      if (this.#ended.has(keyOf(asked))) continue;
      for (const [key, { unwanted }] of this.#running) if (!wanted.has(key)) unwanted.abort();
      for (const [key, one] of wanted)
        if (this.#running.size < workers && !this.#running.has(key) && !this.#ended.has(key)) this.#start(one);
      await Promise.race([...this.#running.values()].map((run) => run.ended));
    }
  }

  /** Aborts the runs that nobody has asked for, and waits for them. */
  async stop(): Promise<void> {
    for (const { unwanted } of this.#running.values()) unwanted.abort();
    await Promise.all([...this.#running.values()].map(({ ended }) => ended));
  }

  #start(asked: Asked): void {
    const unwanted = new AbortController();
    const ended = Promise.allSettled([this.#perform(asked, unwanted.signal)]).then(([result]) => {
      this.#running.delete(keyOf(asked));
      if (!unwanted.signal.aborted) this.#ended.set(keyOf(asked), result);
    });
    this.#running.set(keyOf(asked), { unwanted, ended });
  }
}
