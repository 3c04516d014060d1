import { expect, test, vi } from 'vitest';
import type { WorkloadDefinition } from '#interfaces';
import type { SystemDefinition } from './definition.ts';
import { testedDefinition } from './tested-definition.ts';

test.each<[string, Omit<WorkloadDefinition, 'next'>, readonly string[]]>([
  ['unproved', { check: () => [] }, ['the workload orders has a function as "check", but no "plant"']],
  ['proved', { check: () => [], plant: () => null }, []],
  ['modelled', { check: 'set-full' }, []],
])('the plan of a run warns only of a function as check without a plant: %s', (name, keys, warnings) => {
  using write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const definition: SystemDefinition = {
    nodes: 1,
    process: () => 'exec shop',
    ready: async () => true,
    workloads: { orders: () => ({ perform: async () => null }) },
    customWorkloads: { orders: { next: () => ({ f: 'add' }), ...keys } },
  };
  testedDefinition({ name, source: './shop.mjs', definition }).plan(
    { environment: 'process', workload: 'orders' },
    'orders',
  );
  expect(write.mock.calls).toEqual(warnings.map((words) => [expect.stringContaining(words)]));
});
