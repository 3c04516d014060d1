import { expect, test } from 'vitest';
import type { FoundNode } from '#harness/cluster';
import { prepareRun } from '#harness/plan';
import { testedDefinition } from '../tested-definition.ts';
import { loadText, register } from '../yaml/testing/load-text.ts';

const shop = [
  'image: app',
  'settings: { tag: "15" }',
  'upgrade: { tag: "16" }',
  'roles:',
  '  api: { clients: true }',
  '  db: { image: "db:{tag}", data: [/rows] }',
  '  mail: { packages: [exim], process: "exim {data}" }',
];

function opened(lines: readonly string[], asked: object = {}, found?: readonly FoundNode[]) {
  const external = found && { found, nodes: found.map(({ node }) => node) };
  const definition = loadText([...lines, register]);
  const tested = testedDefinition({ name: 'shop', source: './shop.yaml', definition, ...external });
  return tested.open(prepareRun('register', { environment: 'sim', seed: '1', ...asked }, tested)).system;
}

test('each role has its own image and data, and --image replaces only that of the top level', () => {
  const { container, nodes } = opened(shop, { image: 'app:2' });
  expect(container?.image).toEqual({
    byNode: { api: { name: 'app:2' }, db: { name: 'db:15' }, mail: { packages: ['exim'] } },
  });
  expect(nodes.map((node) => container?.data?.(node))).toEqual([[], ['/rows'], ['/data']]);
  const allOwn = shop.slice(1).map((line) => line.replace('api: {', 'api: { image: api,'));
  expect(() => opened(allOwn, { image: 'app:2' })).toThrow('each role has its own');
});

test('an upgrade is for the roles that it changes', () => {
  const system = opened(shop, { nemesis: 'upgrade' });
  expect([system.upgrade?.images, system.upgrade?.unchanged]).toEqual([{ db: { name: 'db:16' } }, ['api', 'mail']]);
  expect(system.possibleImages?.()).toHaveLength(4);
});

test('the roles of a Compose file get their replicas as nodes, and their data from its volumes', () => {
  const found = ['api1', 'api2', 'db', 'mail'].map((node) => ({
    node,
    service: node.replace(/\d/, ''),
    origin: '',
    hasVolumes: node === 'db',
    isContacted: node !== 'mail',
  }));
  const needing = (count: number) => [
    'compose: c.yaml',
    `roles: { api: { clients: true, needs: ${count} }, db: {}, mail: {} }`,
  ];
  expect(opened(needing(2), { nemesis: 'power' }, found).roles).toEqual([
    { name: 'api', nodes: ['api1', 'api2'], servesClients: true, needs: 2, isDataless: true },
    { name: 'db', nodes: ['db'], servesClients: false, mayIdle: true },
    { name: 'mail', nodes: ['mail'], mayIdle: true, servesClients: false, isPortless: true, isDataless: true },
  ]);
  expect(() => opened(needing(3), {}, found)).toThrow('needs 3 nodes, but has 2');
});
