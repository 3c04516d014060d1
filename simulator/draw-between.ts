import type { Rng } from '#foundation';

export type Bounds = Readonly<{ min: number; max: number }>;

/** Draws a number for which each doubling is equally likely. */
export function drawBetween(rng: Rng, { min, max }: Bounds): number {
  return min * (max / min) ** rng.fraction();
}
