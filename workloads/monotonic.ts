import { plantForgottenRead } from '#checker';
import { readEach } from './final-reads.ts';
import { onAnyNode } from './generator/on-any-node.ts';
import { onObjects } from './generator/on-objects.ts';
import { read, updateAndReturn } from './operation-rules.ts';
import type { Workload } from './workload.ts';

/** Numbers that only grow. Clients increment and read them through any node, which exposes a node that lags behind the previous one. */
export const monotonic: Workload = {
  name: 'monotonic',
  description: 'clients that switch nodes and never see older state',
  operations: { increment: updateAndReturn, read },
  generator: ({ nodes, opsPerCounter = 1000 }) => {
    const ops = onObjects({ type: 'session', inUse: 3, opsEach: opsPerCounter }, (_number, rng) => ({
      f: rng.fraction() < 0.3 ? 'increment' : 'read',
      value: null,
    }));
    return onAnyNode(nodes, ops);
  },
  hasReads: true,
  finalReads: readEach,
  kept: {
    kind: 'retired',
    rewrite: (key) => ({ key }),
    needsFinalRead: true,
    isBlank: (value) => value === 0 || value === null,
    lacks: (value, { certain }) => {
      const lost = certain.findLast(({ output }) => Number(output) > Number(value));
      return lost === undefined ? null : `the increment to ${JSON.stringify(lost.output)}`;
    },
  },
  check: { model: 'sessions' },
  checker: 'sessions',
  plantings: { 'forgotten read': plantForgottenRead },
};
