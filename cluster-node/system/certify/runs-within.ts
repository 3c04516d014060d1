/** The length of the workload of a run, in seconds. */
export const runSeconds = { most: 60, least: 10 } as const;

/**
 * Repeats a run until the time is up. `aroundMs` is the overhead of a run: starting, healing and judging. It grows on a
 * busy machine, so each run updates the estimate for the next one.
 */
export async function runsWithin<Result>({
  leftMs,
  aroundMs,
  runsMax = Number.POSITIVE_INFINITY,
  run,
}: Readonly<{
  leftMs: () => number;
  aroundMs: number;
  runsMax?: number;
  run: (forSeconds: number) => Promise<Result>;
}>): Promise<readonly Result[]> {
  const results: Result[] = [];
  let besideMs = aroundMs;
  while (results.length < runsMax) {
    const beforeMs = leftMs();
    const forSeconds = Math.min(runSeconds.most, Math.floor((beforeMs - besideMs) / 1000));
    if (forSeconds < runSeconds.least) break;
    results.push(await run(forSeconds));
    besideMs = Math.max(besideMs, beforeMs - leftMs() - forSeconds * 1000);
  }
  return results;
}
