import { plantLostElement } from '#checker';
import type { Generator } from '#ports';
import { opFor } from './generator/each.ts';
import { read, update } from './operation-rules.ts';
import type { Workload } from './workload.ts';

/** Jepsen's set: every operation adds a unique element. */
export const singleSet: Workload = {
  name: 'single-set',
  description: 'one set that must contain all added elements at the end',
  operations: { add: update, read },
  generator: () => addFrom(1),
  hasReads: false,
  finalReads: () => [{ f: 'read', value: null }],
  check: { model: 'set-full' },
  checker: 'set',
  plantings: { 'lost element': plantLostElement },
  writeOf: (value) => ({ f: 'add', value }),
};

function addFrom(element: number): Generator {
  const generator: Generator = {
    next(context) {
      const op = opFor({ f: 'add', value: element }, context);
      if (op === null) return { kind: 'pending', untilNs: null, generator };
      return { kind: 'op', op, generator: addFrom(element + 1) };
    },
    update: () => generator,
  };
  return generator;
}
