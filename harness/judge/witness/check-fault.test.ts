import { expect, test } from 'vitest';
import type { FaultPlan } from '#nemesis';
import { equalNodes } from '#nemesis';
import { checkFault } from './check-fault.ts';

const killing = (target: string, nodes: readonly string[]): FaultPlan => ({
  on: 'nodes',
  target,
  fault: { kind: 'kill', nodes },
});

test.each([
  ['one', 1, 5],
  ['minority', 2, 5],
  ['minority', 1, 4],
  ['majority', 3, 5],
  ['majority', 3, 4],
  ['all', 5, 5],
  ['n3', 1, 5],
])('a fault on %s hits %i of %i nodes', (target, hit, nodes) => {
  const victims = (count: number): string[] => Array.from({ length: count }, (_, place) => `n${place + 1}`);
  const problems = (count: number): readonly string[] => {
    const plan = killing(target, victims(count));
    return checkFault(
      plan,
      { kind: 'kill', nodes: victims(count) },
      { leader: null, cluster: equalNodes(victims(nodes)) },
    );
  };
  expect(problems(hit)).toEqual([]);
  expect(problems(hit + 1)).toEqual(
    target === 'n3' ? [] : [`should have hit ${target} of ${nodes} nodes, but hit ${hit + 1}`],
  );
});

test.each(['all', 'api:all'])('%s counts only the nodes that the fault may hit', (target) => {
  const roles = [
    { name: 'api', nodes: ['api1', 'api2'], servesClients: true },
    { name: 'db', nodes: ['db'], servesClients: false, faults: [] },
  ];
  const cluster = { nodes: ['api1', 'api2', 'db'], roles };
  const problems = (...nodes: string[]) =>
    checkFault(killing(target, nodes), { kind: 'kill', nodes }, { leader: null, cluster });
  expect(problems('api1', 'api2')).toEqual([]);
  expect(problems('api1')).toEqual([`should have hit ${target} of 2 nodes, but hit 1`]);
});
