import { UsageError, waitUntil } from '#foundation';
import { exitText } from '#harness/stored';
import type { Exit } from '#interfaces';

type Job = Readonly<{ name: string; end(): Promise<Exit | null>; logTail(): Promise<string> }>;

const timeoutMs = 600_000;

/** Waits until a service of the key `jobs` has ended with status 0. @throws UsageError */
export async function awaitJob(job: Job, signal: AbortSignal): Promise<void> {
  await waitUntil(async () => (await job.end()) !== null, { timeoutMs, everyMs: 200, signal });
  const end = await job.end();
  if (end !== null && 'code' in end && end.code === 0) return;
  const what = end === null ? `has not ended after ${timeoutMs / 1000} s` : exitText(end);
  const tail = (await job.logTail()).replaceAll('\n', ' / ');
  throw new UsageError(
    `the job ${job.name} ${what}, before any fault. ${tail === '' ? 'Its log is empty.' : `Its log ends with: ${tail}`}`,
  );
}
