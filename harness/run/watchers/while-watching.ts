import type { Clock } from '#interfaces';

/** Takes one sample of something. */
export type Watcher = Readonly<{ look(): Promise<void> | void }>;

type Watching = Readonly<{ clock: Pick<Clock, 'sleep'>; signal: AbortSignal; everyMs?: number }>;

/** Runs `work` while each watcher looks every `everyMs` (default: 1000), and stops them afterwards, even if `work` fails. */
export async function whileWatching<Result>(
  watchers: readonly Watcher[],
  { clock, signal, everyMs = 1000 }: Watching,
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
