import { plantRepeatedAnswer } from '#checker';
import { onObjects } from './generator/on-objects.ts';
import { updateAndReturn } from './operation-rules.ts';
import type { Workload } from './workload.ts';

/** Every op asks for a new identifier. */
export const uniqueIds: Workload = {
  name: 'unique-ids',
  description: 'identifiers that are never issued twice',
  operations: { generate: updateAndReturn },
  generator: () =>
    onObjects({ type: 'ids', inUse: 1, opsEach: Number.POSITIVE_INFINITY }, () => ({ f: 'generate', value: null })),
  hasReads: false,
  hasIndependentOps: true,
  check: { model: 'unique-ids' },
  plantings: { 'repeated identifier': plantRepeatedAnswer },
};
