import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadSystem } from './load-system.ts';

test.each(['etcd', 'zookeeper'])('%s offers faults of quorums only to runs that name their quorums', async (name) => {
  const system = await loadSystem(name);
  const offers = [{}, { quorums: '4' }].map((asked) => {
    const { can } = system.plan({ environment: 'sim', ...asked }, 'register');
    return [can.has('quorums'), can.has('quorum-change')];
  });
  expect(offers).toEqual([
    [false, false],
    [true, true],
  ]);
});

test.each([
  ['reconfig-3.cfg', [], { reconfig: 'yes' }],
  ['reconfig-3.cfg', ['reconfig=no'], { reconfig: 'no' }],
  ['five.cfg', [], {}],
])('ZooKeeper with %s and the settings %j gets %j', async (file, set, expected) => {
  const quorums = join(import.meta.dirname, '../examples/zookeeper', file);
  const asked = { quorums, set };
  const { own } = (await loadSystem('zookeeper')).plan({ environment: 'sim', ...asked }, 'register');
  expect(own).toHaveProperty('system.set', expected);
});
