import { checkFinalSums, pairOps, plantWrongSum } from '#checker';
import { numbered } from './generator/drawn.ts';
import { read, update } from './operation-rules.ts';
import type { Workload } from './workload.ts';

/** One counter whose reads may lag until the end. Half of the ops add a number from `least` to 4. */
export function eventualCounter(name: string, least: number): Workload {
  return {
    name,
    description: 'one counter that has the sum of all adds on every node at the end',
    operations: { add: update, read },
    generator: () =>
      numbered((_number, rng) =>
        rng.fraction() < 0.5 ? { f: 'add', value: rng.int(least, 4) } : { f: 'read', value: null },
      ),
    hasReads: true,
    hasIndependentOps: true,
    finalReads: () => [{ f: 'read', value: null }],
    check: async (ops) => ({ ...checkFinalSums(pairOps(ops)), model: 'final sums' }),
    checker: 'counter',
    plantings: { 'wrong sum': plantWrongSum },
  };
}
