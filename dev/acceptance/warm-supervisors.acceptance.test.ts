import { expect, test } from 'vitest';
import { tinyRun } from '../../cli/testing/tiny-runs.ts';
import { tinyStore } from '../../cli/testing/tiny-store.ts';
import { endIdleSupervisors } from '../../harness/environments/index.ts';
import { isShort } from './testing/acceptance-test.ts';

const seeds = Array.from({ length: isShort ? 6 : 200 }, (_, index) => index + 1);

test(`${seeds.length} runs have the same hash in a new supervisor, in a used one, and in another order`, async () => {
  using store = tinyStore();
  const correct = store.build('correct', []);
  const crashing = store.build('crashing', ['crashesAtStart', 'losesWritesInKill']);
  const traced = store.build('traced', [], 'headers: { Request-Id: "{requestId}" }');
  const hashesOf = async (order: readonly number[], isWarm: boolean): Promise<Readonly<Record<number, string>>> => {
    const hashes: Record<number, string> = {};
    for (const seed of order) {
      const system = [correct, crashing, correct, traced][seed % 4] ?? '';
      const run = await tinyRun(store, { system, seed });
      expect(run.hasInnerController === true).toBe(system !== traced);
      hashes[seed] = run.hash;
      if (!isWarm) await endIdleSupervisors();
    }
    await endIdleSupervisors();
    return hashes;
  };
  const fresh = await hashesOf(seeds, false);
  expect(new Set(Object.values(fresh)).size).toBe(seeds.length);
  expect(await hashesOf(seeds, true)).toEqual(fresh);
  expect(await hashesOf(seeds.toReversed(), true)).toEqual(fresh);
}, 3_600_000);
