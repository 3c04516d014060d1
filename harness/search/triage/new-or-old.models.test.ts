import { expect, inject, test } from 'vitest';
import type { ChangeSort } from './testing/model-builds.ts';
import { type ModelEnd, modelHunt } from './testing/model-hunt.ts';

/** The share of each end among so many hunts of each sort. */
function sharesOf(sorts: readonly ChangeSort[], hunts: number): Readonly<Record<ModelEnd, number>> {
  const ends = sorts.flatMap((sort) => Array.from({ length: hunts }, (_, seed) => modelHunt(sort, seed)));
  const share = (wanted: ModelEnd): number => ends.filter((end) => end === wanted).length / ends.length;
  return { new: share('new'), undecided: share('undecided'), excused: share('excused'), green: share('green') };
}

// A function that decides nothing never errs, so each test also demands its share of right answers.
test('a harmless change is called new in at most 1 of 200 hunts', async ({ annotate }) => {
  const shares = sharesOf(['harmless'], 800 * inject('effort'));
  await annotate(JSON.stringify(shares));
  expect(shares.new).toBeLessThanOrEqual(1 / 200);
  expect(shares.green).toBeGreaterThan(0.83);
});

test('a bug that the baseline lacks is called old in at most 1 of 200 hunts', async ({ annotate }) => {
  const shares = sharesOf(['own', 'rare', 'shared', 'easier'], 200 * inject('effort'));
  await annotate(JSON.stringify(shares));
  expect(shares.excused).toBeLessThanOrEqual(1 / 200);
  expect(shares.new).toBeGreaterThan(0.7);
});
