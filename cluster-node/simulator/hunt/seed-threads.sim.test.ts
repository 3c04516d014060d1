import { expect, test } from 'vitest';
import { SystemClock } from '#foundation';
import { SeedThreads } from './seed-threads.ts';

test('a seed may be aborted while its result is on its way', async () => {
  await using threads = new SeedThreads(1, new SystemClock());
  const task = { source: { kind: 'drawn', options: { operations: 1 } }, seed: 1, limitMs: 60_000 } as const;
  const never = new AbortController().signal;
  await threads.run(task, never);
  const stop = new AbortController();
  const aborted = threads.run(task, stop.signal);
  // This thread takes no message meanwhile. If the other is slower, the test only misses the race.
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 500);
  stop.abort();
  expect(await aborted).toBeNull();
  expect(await threads.run(task, never)).toMatchObject({ kind: 'ended' });
});
