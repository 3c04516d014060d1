import { expect, test } from 'vitest';
import type { Exit } from '#interfaces';
import { awaitJob } from './await-job.ts';

function endsLaterWith(exit: Exit): Promise<void> {
  let asked = 0;
  const job = { name: 'fill', end: async () => (asked++ < 2 ? null : exit), logTail: async () => 'no table' };
  return awaitJob(job, new AbortController().signal);
}

test('the start waits for a job, and is refused if that fails', async () => {
  await expect(endsLaterWith({ code: 0 })).resolves.toBeUndefined();
  await expect(endsLaterWith({ code: 2 })).rejects.toThrow(/the job fill exited with status 2.*no table/);
});
