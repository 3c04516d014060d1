import type { Generator } from '#ports';
import { onObjects } from './generator/on-objects.ts';

/** Counters where half of the ops add one and the rest read. The generator never ends. */
export function counterOps(): Generator {
  return onObjects({ type: 'counter', inUse: 3, opsEach: 1000 }, (_number, rng) =>
    rng.fraction() < 0.5 ? { f: 'add', value: 1 } : { f: 'read', value: null },
  );
}
