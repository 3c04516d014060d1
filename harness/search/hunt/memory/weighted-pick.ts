import type { Rng } from '#interfaces';

/** Picks a choice with a probability in proportion to its weight. Undefined: there is none. */
export function weightedPick<Choice>(weights: readonly (readonly [Choice, number])[], rng: Rng): Choice | undefined {
  let left = rng.fraction() * weights.reduce((sum, [, weight]) => sum + weight, 0);
  return weights.find(([, weight]) => (left -= weight) <= 0)?.[0];
}
