import { plantLostAdd, plantRepeatedAdd } from '#checker';
import { readEach } from './final-reads.ts';
import { onObjects } from './generator/on-objects.ts';
import { read, update } from './operation-rules.ts';
import type { Workload } from './workload.ts';

/** Counters where half of the ops add one and the rest read. */
export const counter: Workload = {
  name: 'counter',
  description: 'counters that never lose or repeat an increment',
  operations: { add: update, read },
  generator: ({ opsPerCounter = 1000 }) =>
    onObjects({ type: 'counter', inUse: 3, opsEach: opsPerCounter }, (_number, rng) =>
      rng.fraction() < 0.5 ? { f: 'add', value: 1 } : { f: 'read', value: null },
    ),
  hasReads: true,
  hasIndependentOps: true,
  finalReads: readEach,
  kept: { kind: 'retired', rewrite: (key) => ({ key }), staysVisible: true },
  check: { model: 'counter' },
  plantings: { 'lost increment': plantLostAdd, 'repeated increment': plantRepeatedAdd },
};
