import type { Generator } from '#ports';
import { onAnyNode } from './generator/on-any-node.ts';
import { onObjects } from './generator/on-objects.ts';

/**
 * Numbers that only grow. Clients increment and read them through any node, which exposes a node that lags behind the
 * previous one. The generator never ends.
 */
export function sessionOps(nodes: readonly string[]): Generator {
  const ops = onObjects({ type: 'session', inUse: 3, opsEach: 1000 }, (_number, rng) => ({
    f: rng.fraction() < 0.3 ? 'increment' : 'read',
    value: null,
  }));
  return onAnyNode(nodes, ops);
}
