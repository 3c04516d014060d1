import { expect, test } from 'vitest';
import type { ClusterNode } from '#interfaces';
import type { SystemDefinition } from './definition.ts';
import { withClientsOf } from './with-clients-of.ts';

const at = {} as ClusterNode;

/** Each of its functions answers with its `name`. */
function named(name: string): SystemDefinition {
  const leader = async () => ({ term: name });
  return {
    settings: { mode: name },
    process: () => name,
    ready: async () => name,
    leader,
    roles: { db: { process: () => name, leader } },
    workloads: { register: (_at, { mode }) => ({ perform: async () => `${name} ${mode}` }) },
  };
}

test("an earlier commit starts its own nodes, and gets today's clients and checks", async () => {
  const earlier: SystemDefinition = { ...named('old'), without: ['cas'], failStatuses: [500], allowedExits: [1] };
  const both = withClientsOf(earlier, { ...named('new'), alarms: ['corrupt'], deduplicates: true }, {});
  expect(both).toMatchObject({ process: earlier.process, ready: earlier.ready, settings: { mode: 'old' } });
  expect(both.roles?.['db']?.process).toBe(earlier.roles?.['db']?.process);

  const session = await both.workloads['register']?.(at, { mode: 'old' });
  expect(await session?.perform('read', null)).toBe('new new');
  for (const part of [both, both.roles?.['db']]) expect(await part?.leader?.(at, {})).toEqual({ term: 'new' });
  expect(both).toMatchObject({ alarms: ['corrupt'], deduplicates: true });
  expect([both.without, both.failStatuses, both.allowedExits]).toEqual([undefined, undefined, undefined]);
});
