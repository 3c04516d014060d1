import { plantLostElement } from '#checker';
import { numbered } from './generator/drawn.ts';
import { read, update } from './operation-rules.ts';
import type { Workload } from './workload.ts';

/** Jepsen's set: every operation adds a unique element. */
export const singleSet: Workload = {
  name: 'single-set',
  description: 'one set that must contain all added elements at the end',
  operations: { add: update, read },
  generator: ({ usesZero = false }) =>
    numbered((number) => ({ f: 'add', value: usesZero && number === 0 ? 0 : number + 1 })),
  hasReads: false,
  checksEveryWrite: true,
  hasIndependentOps: true,
  finalReads: () => [{ f: 'read', value: null }],
  kept: {
    kind: 'growing',
    needsFinalRead: true,
    isBlank: (elements) => !Array.isArray(elements) || elements.length === 0,
    lacks: (value, { certain }) => {
      const elements = new Set<unknown>(Array.isArray(value) ? value : []);
      const lost = certain.find(({ input }) => !elements.has(input));
      return lost === undefined ? null : `the element ${JSON.stringify(lost.input)}`;
    },
  },
  check: { model: 'set-full' },
  checker: 'set',
  plantings: { 'lost element': plantLostElement },
  writeOf: (value) => ({ f: 'add', value }),
};
