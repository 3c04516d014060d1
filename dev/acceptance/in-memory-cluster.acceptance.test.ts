import { expect } from 'vitest';
import { protocols, type Situation } from '#cluster-node/simulator';
import { isShort, observe, test } from './testing/acceptance-test.ts';
import { expectConvictions, TortureThreads } from './testing/torture-threads.ts';
import type { SeedRangeResult } from './testing/torture-worker.ts';

const pickCases: readonly Situation[] = ['pick K1', 'pick K2a', 'pick K2b', 'pick K2c'];
/** The rows of docs/paxos/protocol-bugs.md that an in-memory run has to find. */
const mutantRows = [2, 4, 8, 10, 16, 18, 20, 25];

test('the in-memory cluster passes on all its seeds, and its oracles detect broken rules', async ({ shell }) => {
  await using threads = new TortureThreads(shell.signal);
  await expectSurvival(threads);
  await expectFastDecisions(threads);
  await expectConvictions(threads, mutantRows);
});

/** Runs with faults, and checks the oracles after every event. */
async function expectSurvival(threads: TortureThreads): Promise<void> {
  const seeds = isShort ? 100 : 2_000;
  const picks: Record<string, number> = {};
  for (const protocol of protocols) {
    const results = await threads.torture({ protocol, from: 1, through: seeds, faults: 'all' });
    const settings = new Set(results.flatMap((result) => result.settings));
    observe(`${protocol}: ${seeds} seeds, ${settings.size} settings`);
    expect.soft(results.flatMap((result) => result.violations)).toEqual([]);
    expect.soft(results.reduce((sum, result) => sum + result.seeds, 0)).toBe(seeds);
    for (const pickCase of pickCases) picks[pickCase] = (picks[pickCase] ?? 0) + total(results, pickCase);
  }
  for (const pickCase of pickCases) expect.soft(picks[pickCase], `${pickCase} occurs`).toBeGreaterThan(0);
}

/** Runs without faults, and commands rarely overlap. */
async function expectFastDecisions(threads: TortureThreads): Promise<void> {
  for (const protocol of ['fast', 'fast-flexible'] as const) {
    const results = await threads.torture({ protocol, from: 1, through: isShort ? 40 : 200, faults: 'none' });
    const fast = total(results, 'fast commit');
    const classic = total(results, 'classic commit');
    expect.soft(fast, `${protocol}: most decisions are fast`).toBeGreaterThan(classic);
  }
}

function total(results: readonly SeedRangeResult[], situation: Situation): number {
  return results.reduce((sum, { coverage }) => sum + (coverage[situation] ?? 0), 0);
}
