import type { Rng } from '#interfaces';

/** A whole number from 0 to `count` - 1. Each is half as likely as the one before it. */
export function skewed(count: number, rng: Rng): number {
  return Math.min(count - 1, Math.floor(-Math.log2(1 - rng.fraction())));
}

/** 0 three times in four, and otherwise 1. Clients still contend for one object, and a second one is there to outlast a fault. */
export function usualOrSpare(rng: Rng): number {
  return rng.fraction() < 3 / 4 ? 0 : 1;
}
