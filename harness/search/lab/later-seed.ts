import type { RunPlan } from '#harness/plan';

/** Far from the stored seed, because `hunt` and `shrink` have selected among its neighbours. */
export function laterSeed({ seed }: RunPlan, count: number): number {
  return (seed + 1_000_000 + count) % 2 ** 31;
}
