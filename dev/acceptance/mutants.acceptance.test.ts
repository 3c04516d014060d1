import { expect } from 'vitest';
import type { MutantReport } from '#cluster-node/simulator';
import { isShort, longTest, test } from './testing/acceptance-test.ts';
import { ballotproof, expectJson } from './testing/ballotproof.ts';
import type { Shell } from './testing/shell.ts';

const medianSeedsMax = 50;
const seedsMax = 5_000;
/** The minimum share of mutants that client histories must catch. Every mutant has an effect that clients can see. */
const byClientsMin = 0.9;

test('in the simulator, each mutant fails under its schedule and the correct node does not', async ({ shell }) => {
  const some = isShort ? ['--only', '2,8,16,18,20'] : [];
  const { mutants, durationMs } = await expectAllConvicted(shell, '--directed', ...some);
  const byClients = mutants.filter(({ directed }) => (directed?.byClients.conviction ?? null) !== null);
  expect
    .soft(byClients.length / mutants.length, 'share convicted by what clients saw')
    .toBeGreaterThanOrEqual(byClientsMin);
  expect.soft(durationMs).toBeLessThanOrEqual(60_000);
});

longTest('in the simulator random scenarios convict every mutant, and never the correct node', async ({ shell }) => {
  const { mutants, medianSeeds, durationMs } = await expectAllConvicted(shell, '--swarm');
  const seeds = mutants.map(({ swarm }) => swarm?.byEverybody.seeds ?? Number.POSITIVE_INFINITY);
  expect.soft(medianSeeds).not.toBeNull();
  expect.soft(medianSeeds ?? seedsMax, 'median of the seeds').toBeLessThan(medianSeedsMax);
  expect.soft(Math.max(...seeds), 'most seeds').toBeLessThanOrEqual(seedsMax);
  expect.soft(durationMs).toBeLessThanOrEqual(15 * 60_000);
});

async function expectAllConvicted(shell: Shell, ...options: readonly string[]): Promise<MutantReport> {
  const tried = await ballotproof(shell, ['mutants', ...options, '--json']);
  const report = expectJson<MutantReport>(tried);
  expect.soft(report.survived, 'mutants that survived').toEqual([]);
  expect.soft(report.accused, 'convictions of the correct node').toEqual([]);
  expect.soft(tried.status).toBe(0);
  return report;
}
