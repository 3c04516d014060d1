import { expect, test } from 'vitest';
import type { ClusterNode, StartOccasion } from '#interfaces';
import { postgresReplicated } from './postgres-replicated.ts';

const standby: ClusterNode = { name: 'n2', index: 1, address: '198.51.100.2', all: ['n1', 'n2'] };

test.each<[StartOccasion, boolean]>([
  ['join', true],
  ['restart', false],
  ['after-all-died', false],
])('%s: the standby copies the primary: %s', (occasion, copies) => {
  const command = postgresReplicated.command?.(standby, {}, occasion) ?? '';
  expect(command.includes('pg_basebackup -h n1 ')).toBe(copies);
});

test.each([
  [{ isolation: 'serializable', reads: 'standby' }, 'snapshot-isolation'],
  [{ isolation: 'serializable', reads: 'primary' }, 'serializable'],
  [{ isolation: 'read committed', reads: 'standby' }, 'read-committed'],
])('%o promises %s', (settings, model) => {
  expect(postgresReplicated.promises?.(settings)).toBe(model);
});
