import type { CardinalitySetting } from '../cardinality.ts';

/** Ordered by ascending phase-1 size. */
export function allSettings(nodes: number): CardinalitySetting[] {
  const sizes = Array.from({ length: nodes }, (_, index) => index + 1);
  return sizes.flatMap((phase1) =>
    sizes.flatMap((classic) => [null, ...sizes].map((fast) => ({ nodes, phase1, classic, fast }))),
  );
}
