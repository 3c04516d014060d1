import { expect, test } from 'vitest';
import type { LocalNode } from '#interfaces';
import { ovsdbProcess } from './ovsdb-process.ts';

function node(index: number, listening = 7001 + index): LocalNode {
  const all = ['n1', 'n2'];
  const ports = { port: 6000, namedPorts: { raft: listening, control: 6001 }, peers: {} };
  const advertised = { raft: { n1: '127.0.0.1:7001', n2: '127.0.0.1:7002' } };
  return { name: `n${index + 1}`, index, all, address: '127.0.0.1', data: '/data', advertised, ...ports };
}

test('the first node founds the cluster, and the second joins it', () => {
  expect(ovsdbProcess(node(0), {})).toContain('create-cluster db schema.json tcp:127.0.0.1:7001');
  expect(ovsdbProcess(node(1), {})).toContain('join-cluster db kv tcp:127.0.0.1:7002 tcp:127.0.0.1:7001');
});

test('the first node founds no second cluster when it is replaced', () => {
  expect(ovsdbProcess(node(0), { cluster: 'existing' })).not.toContain('create-cluster');
});

test('a node behind a proxy does not start, and says why', () => {
  expect(ovsdbProcess(node(0, 8000), {})).toMatch(/^.*no proxy fits in; use --environment sim.*exit 127/);
});
