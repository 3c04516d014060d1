import { expect, test } from 'vitest';
import type { ClusterNode, StartOccasion } from '#interfaces';
import { galera } from './galera.ts';

const n2: ClusterNode = { name: 'n2', index: 1, address: '198.51.100.2', all: ['n1', 'n2', 'n3'] };
const settings = { ...galera.settings };

test.each<[StartOccasion, boolean, boolean]>([
  ['first', true, false],
  ['join', false, false],
  ['restart', false, true],
  ['after-all-died', true, true],
])('%s: bootstraps a cluster: %s, and recovers its position: %s', (occasion, begins, recovers) => {
  const command = galera.command?.(n2, settings, occasion) ?? '';
  expect(command.includes('--wsrep-new-cluster')).toBe(begins);
  expect(command.includes('--wsrep-recover')).toBe(recovers);
  expect(command).toContain('--wsrep-cluster-address=gcomm://n1,n2,n3 --wsrep-node-name=n2');
});

test.each([
  [{}, 'repeatable-read'],
  [{ 'sync-wait': '7' }, 'repeatable-read'],
  [{ snapshot: 'on' }, 'snapshot-isolation'],
  [{ snapshot: 'on', 'sync-wait': '7' }, 'strong-snapshot-isolation'],
  [{ isolation: 'serializable', snapshot: 'on', 'sync-wait': '7' }, 'serializable'],
  [{ isolation: 'read committed' }, 'read-committed'],
])('%o promises %s', (set, model) => {
  expect(galera.promises?.({ ...settings, ...set })).toBe(model);
});
