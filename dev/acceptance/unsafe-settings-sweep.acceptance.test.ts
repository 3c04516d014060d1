import { expect } from 'vitest';
import type { Sweep } from '../../cluster-node/system/replay/break/sweep.ts';
import { isShort, test } from './testing/acceptance-test.ts';
import { ballotproof, expectJson } from './testing/ballotproof.ts';
import type { Shell } from './testing/shell.ts';

/** protocol.md 6.2: the number of unsafe settings up to a cluster size, and how many of them end with only an alarm. */
const sweeps = [
  { nodes: 7, unsafe: 594, alarms: 46, withinMs: 60_000 },
  { nodes: 12, unsafe: 4_810, alarms: null, withinMs: 600_000 },
];

type Expected = (typeof sweeps)[number];

test('every small unsafe setting fails in the simulator, with two chosen values or an alarm', async ({ shell }) => {
  for (const expected of isShort ? sweeps.slice(0, 1) : sweeps) {
    await expectSweep(shell, expected, 'choose');
    await expectSweep(shell, expected, 'stop');
  }
});

async function expectSweep(shell: Shell, expected: Expected, onBrokenPick: 'choose' | 'stop'): Promise<void> {
  const options = `--up-to ${expected.nodes} --run --environment sim --on-broken-pick ${onBrokenPick} --json`;
  const result = await ballotproof(shell, ['quorum', 'break', ...options.split(' ')]);
  const [swept] = expectJson<{ sweeps: readonly Sweep[] }>(result).sweeps;
  const total = (of: 'unsafe' | 'twoValues' | 'alarms'): number =>
    (swept?.perNodes ?? []).reduce((sum, row) => sum + row[of], 0);
  expect.soft(total('unsafe')).toBe(expected.unsafe);
  expect.soft(total('twoValues') + total('alarms')).toBe(expected.unsafe);
  const alarms = onBrokenPick === 'choose' ? 0 : expected.alarms;
  if (alarms !== null) expect.soft(total('alarms'), 'settings that end in the alarm alone').toBe(alarms);
  expect.soft(result.status).toBe(1);
  expect.soft(swept?.failures).toEqual([]);
  expect.soft(result.durationMs).toBeLessThanOrEqual(expected.withinMs);
}
