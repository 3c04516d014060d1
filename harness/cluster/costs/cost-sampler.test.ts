import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { readCosts } from '#harness/stored';
import { CostSampler } from './cost-sampler.ts';

test('a step has the growth of a total, and is unknown if the controller has missed its beginning or its end', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'ballotproof-costs-'));
  vi.useFakeTimers();
  onTestFinished(() => {
    vi.useRealTimers();
    rmSync(folder, { recursive: true });
  });
  let [nowMs, count] = [0, 0];
  const clock = { nowNs: () => nowMs * 1e6 };
  const dials = () => [{ from: 'n1', to: 'n2', count }];
  using sampler = new CostSampler({ drivers: [{ node: 'n1' }], dials }, clock);
  for ([nowMs, count] of [
    [1000, 2],
    [2000, 9],
    [3900, 50],
    [4000, 51],
    [5000, 54],
  ] as const)
    await vi.advanceTimersToNextTimerAsync();
  const costs = join(folder, 'costs.json');
  sampler.save(costs);
  expect(readCosts({ costs })).toMatchObject({
    series: [{ kind: 'dials', node: 'n1', peer: 'n2', values: [null, 7, null, null, 3] }],
    uncounted: expect.arrayContaining(['memory', 'packets']),
  });
});
