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
