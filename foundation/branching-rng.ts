import { type Rng, seededRng } from './seeded-rng.ts';

/** From `atMs` of its history on, a simulated run draws its numbers from another seed. Until then it is the run without a branch. */
export type Branch = Readonly<{ atMs: number; seed: number }>;

/** Like `seededRng`, but all its streams change at the time of the `branch`, and then depend on both seeds. `nowNs`: the time of the history. */
export function branchingRng(seed: number, branch: Branch | undefined, nowNs: () => number): Rng {
  if (branch === undefined) return seededRng(seed);
  return switching(seededRng(seed), seededRng(seed).fork(`branch ${branch.seed}`), () => nowNs() >= branch.atMs * 1e6);
}

function switching(before: Rng, after: Rng, hasSwitched: () => boolean): Rng {
  const current = (): Rng => (hasSwitched() ? after : before);
  return {
    fork: (name) => (hasSwitched() ? after.fork(name) : switching(before.fork(name), after.fork(name), hasSwitched)),
    int: (min, max) => current().int(min, max),
    fraction: () => current().fraction(),
    pick: (items) => current().pick(items),
    shuffled: (items) => current().shuffled(items),
  };
}
