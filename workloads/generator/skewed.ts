import type { Rng } from '#interfaces';

/** A whole number from 0 to `count` - 1. Each is half as likely as the one before it. */
export function skewed(count: number, rng: Rng): number {
  return Math.min(count - 1, Math.floor(-Math.log2(1 - rng.fraction())));
}
