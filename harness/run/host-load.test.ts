import { availableParallelism } from 'node:os';
import { expect, test } from 'vitest';
import { HostLoad } from './host-load.ts';

test('reports the peak load per processor during a run', async () => {
  const loads = [2, 8, 4].map((load) => load * availableParallelism());
  const run = new AbortController();
  const clock = {
    nowNs: () => 0,
    wallMs: () => 0,
    sleep: async () => {
      if (loads.length === 0) run.abort();
    },
  };
  const load = new HostLoad(clock, () => loads.shift() ?? 0);
  await load.run(run.signal);
  expect(load.perProcessor).toBe(8);
});
