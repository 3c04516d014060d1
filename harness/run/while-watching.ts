import type { Clock } from '#interfaces';

/** Takes one sample of something. */
export type Watcher = Readonly<{ look(): Promise<void> | void }>;

const everyMs = 1000;

/** Runs `work` while each watcher looks once a second, and stops them afterwards, even if `work` fails. */
export async function whileWatching<Result>(
  watchers: readonly Watcher[],
  { clock, signal }: Readonly<{ clock: Pick<Clock, 'sleep'>; signal: AbortSignal }>,
  work: () => Promise<Result>,
): Promise<Result> {
  const over = new AbortController();
  const either = AbortSignal.any([over.signal, signal]);
  const watched = Promise.all(
    watchers.map(async (watcher) => {
      while (!either.aborted) {
        await watcher.look();
        await clock.sleep(everyMs, either).catch(() => undefined);
      }
    }),
  );
  watched.catch(() => undefined); // a failure is thrown below, after the work has ended
  try {
    return await work();
  } finally {
    over.abort();
    await watched;
  }
}
