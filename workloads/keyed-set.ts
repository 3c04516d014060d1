import { plantLostElement } from '#checker';
import { readEach } from './final-reads.ts';
import { onObjects } from './generator/on-objects.ts';
import { read, update } from './operation-rules.ts';
import type { Workload } from './workload.ts';

const opsEach = 300;

export const keyedSet: Workload = {
  name: 'keyed-set',
  description: 'linearizable sets with keys, which are read while elements are added',
  operations: { add: update, read },
  generator: () =>
    onObjects({ type: 'set', inUse: 3, opsEach }, (number, rng) =>
      rng.fraction() < 0.7 ? { f: 'add', value: number } : { f: 'read', value: null },
    ),
  hasReads: true,
  checksEveryWrite: true,
  hasIndependentOps: true,
  finalReads: readEach,
  kept: { kind: 'growing', rewrite: (key, number) => ({ key, value: opsEach + number }) },
  check: { model: 'set-linearizable' },
  checker: 'set',
  plantings: { 'lost element': plantLostElement },
  writeOf: (value) => ({ f: 'add', key: 'cut', value }),
};
