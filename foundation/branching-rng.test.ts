import { expect, test } from 'vitest';
import { type Branch, branchingRng } from './branching-rng.ts';

/** For each of four milliseconds, a draw from a stream that was forked at the start, and one from a new stream. */
function draws(branch?: Branch): readonly (readonly number[])[] {
  let nowMs = 0;
  const rng = branchingRng(7, branch, () => nowMs * 1e6);
  const old = rng.fork('network').fork('n1');
  return Array.from({ length: 4 }, (_, ms) => {
    nowMs = ms;
    return [old.fraction(), rng.fork(`op ${ms}`).fraction()];
  });
}

test('a branch keeps the draws before its time, and changes all later ones with its seed', () => {
  const all = [draws(), draws({ atMs: 2, seed: 7 }), draws({ atMs: 2, seed: 8 })];
  for (const one of all) expect(one.slice(0, 2)).toEqual(draws().slice(0, 2));
  expect(new Set(all.flatMap((one) => one.slice(2)).flat()).size).toBe(12);
  expect(draws({ atMs: 2, seed: 8 })).toEqual(all[2]);
});
