import { once } from 'node:events';
import { expect, test } from 'vitest';
import type { RunPlan } from '#harness/plan';
import type { BaselineTrial } from '../triage/baseline.ts';
import { OverlongRuns } from './overlong-runs.ts';
import type { PlanAttempt } from './runs/hunt-runs.ts';

const failed: PlanAttempt = {
  verdict: 'invalid',
  sentence: 'stuck',
  fingerprint: null,
  directory: null,
  tookMs: 1,
  reached: [],
};

/** The tested build ends only without a limit. `loops`: whether the baseline does the same, in each of its runs. */
async function tried(loops: readonly boolean[], { hasShortRun = true, isOver = false, ends = true } = {}) {
  let baselineRuns = 0;
  const untilGivenUp = async (signal: AbortSignal): Promise<null> => (await once(signal, 'abort')) && null;
  const trial = async (_plan: RunPlan, _options?: unknown, signal?: AbortSignal) =>
    loops[baselineRuns++] === true && signal !== undefined ? untilGivenUp(signal) : ({} as BaselineTrial);
  const runs = new OverlongRuns({ baseline: { trial, discard() {} }, timeLimitMs: 12, isOver: () => isOver });
  runs.learn({ verdict: 'valid', tookMs: 1, one: hasShortRun ? { cases: [] } : {} });
  const ended = await runs.run(
    { seed: 1 } as RunPlan,
    { unwanted: new AbortController().signal, isShort: true },
    async (signal) => (signal ? untilGivenUp(signal) : ends ? failed : null),
  );
  return { ended, baselineRuns, slowsLinks: runs.hasSeenOne };
}

test.each([[[true]], [[false, false, true]]])('a run is given up if the baseline loops too: %j', async (loops) => {
  const { ended, baselineRuns } = await tried(loops);
  expect(ended).toMatchObject({ verdict: 'unknown', evidence: { oldInconclusive: 1, shown: {} } });
  expect(ended?.evidence?.wanted.map(({ why }) => why)).toEqual([expect.stringContaining('on both builds')]);
  expect(baselineRuns).toBe(loops.length);
});

test('a loop that only the change has gets its verdict', async () => {
  expect(await tried([false, false, false])).toEqual({ ended: failed, baselineRuns: 3, slowsLinks: true });
});

test('such a loop keeps the hunt from passing if the time ends first', async () => {
  const { ended } = await tried([false, false, false], { ends: false });
  expect(ended?.evidence?.complaint).toBe(
    'a run took far longer than on the baseline, and the time ended before it did',
  );
});

test('nothing is given up before a short run has shown how long one takes', async () => {
  expect(await tried([true], { hasShortRun: false })).toEqual({ ended: failed, baselineRuns: 0, slowsLinks: false });
});

test('the end of the hunt is no loop of the baseline', async () => {
  expect((await tried([true], { isOver: true })).ended).toBeNull();
});
