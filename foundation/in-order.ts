/** Once `unwanted` is aborted, nobody waits for the result. */
export type Job<Result> = (unwanted: AbortSignal) => Promise<Result>;

/**
 * Performs up to `atOnce` jobs at the same time, and yields their results in the order of the jobs. Which results the caller has seen when a
 * job is taken from `jobs` does not depend on timing. When the caller stops or a job throws, the others are aborted and awaited.
 * `takenMax` limits the jobs that are taken and not yet yielded.
 */
export async function* inOrder<Result>(
  jobs: Iterator<Job<Result>>,
  atOnce: number,
  takenMax: number = 2 * atOnce - 1,
): AsyncGenerator<Result> {
  const unwanted = new AbortController();
  const taken: Promise<Result>[] = [];
  const waiting: (() => void)[] = [];
  let free = atOnce;
  const perform = async (job: Job<Result>): Promise<Result> => {
    if (free > 0) free -= 1;
    else await new Promise<void>((resolve) => waiting.push(resolve));
    try {
      unwanted.signal.throwIfAborted();
      return await job(unwanted.signal);
    } finally {
      const wake = waiting.shift();
      if (wake === undefined) free += 1;
      else wake();
    }
  };
  try {
    for (;;) {
      // More jobs are taken than can run, so that one slow job leaves no core idle.
      while (taken.length < takenMax) {
        const next = jobs.next();
        if (next.done === true) break;
        const result = perform(next.value);
        result.catch(() => undefined); // it is thrown in its turn
        taken.push(result);
      }
      const first = taken.shift();
      if (first === undefined) return;
      yield await first;
    }
  } finally {
    unwanted.abort();
    await Promise.allSettled(taken);
  }
}
