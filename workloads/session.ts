import type { Generator } from '#ports';
import { onObjects } from './generator/on-objects.ts';

/**
 * Numbers that only grow. Clients increment and read them through any node, which exposes a node that lags behind the
 * previous one. The generator never ends.
 */
export function sessionOps(nodes: readonly string[]): Generator {
  return onObjects({ type: 'session', inUse: 3, opsEach: 1000 }, (_number, rng) => ({
    f: rng.fraction() < 0.3 ? 'increment' : 'read',
    value: null,
    node: rng.pick(nodes),
  }));
}
