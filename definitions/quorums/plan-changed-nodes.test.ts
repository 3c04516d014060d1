import { expect, test } from 'vitest';
import { prepareRun } from '#harness/plan';
import type { ProcessStart } from '#interfaces';
import { mixedSettingsOf } from '#nemesis';
import { majorityOf } from '#quorums';
import type { SystemDefinition } from '../definition.ts';
import { brokenRules } from '../schema/key-rules.ts';
import { testedDefinition } from '../tested-definition.ts';
import { quorumsArgument } from './declared-quorums.ts';

const store: SystemDefinition = {
  nodes: 3,
  process: ({ index, all, peers, data }) => `store ${index} ${all.join()} ${Object.keys(peers).join()} ${data}`,
  ready: async () => true,
  workloads: { register: async () => ({ perform: async () => null }) },
};
const sizes = { quorums: '3/2/2', changeQuorums: 'rolling-restart', quorumModel: { rounds: 'elected' } } as const;
const weights = { needs: 'majority', changeQuorums: 'rolling-restart', quorumModel: { settable: 'weights' } } as const;
const members = {
  needs: 'majority',
  members: { remove: async () => true },
  quorumModel: { settable: 'members' },
} as const;
const scenes = { nemesis: 'quorum:scenes', environment: 'sim' };
const of = (...nodes: readonly string[]): string => quorumsArgument(majorityOf(nodes));

function open(keys: Partial<SystemDefinition>, asked: object) {
  const tested = testedDefinition({ name: 'store', source: 'store.mjs', definition: { ...store, ...keys } });
  const { plan, system } = tested.open(prepareRun(undefined, { seed: '1', ...asked }, tested));
  const listen = { host: 'h', port: 1 };
  const command = (node: string): string | undefined => {
    const peers = Object.fromEntries(system.nodes.filter((peer) => peer !== node).map((peer) => [peer, listen]));
    return system.process?.command({ node, listen, peers, dataDirectory: '/d' } as ProcessStart).args[1];
  };
  return { plan, system, command };
}

test("a run begins with today's nodes, and each node is told the members of its own setting", () => {
  const { plan, command } = open(sizes, { changeTo: '4/3/3' });
  expect(plan.nodes).toEqual(['n1', 'n2', 'n3']);
  expect([command('n1'), command('n4')]).toEqual(['store 0 n1,n2,n3 n2,n3 /d', 'store 3 n1,n2,n3,n4 n1,n2,n3 /d']);
});

test('a node keeps its index when a node before it leaves', () => {
  const left = ['n1', 'n3', 'n4'];
  const { system, command } = open(weights, { quorums: '4/3/3', changeTo: of(...left) });
  expect(command('n3')).toBe('store 1 n1,n3,n4,n2 n1,n4,n2 /d');
  system.assignQuorums?.('n3', majorityOf(left), left);
  expect(command('n3')).toBe('store 1 n1,n3,n4 n1,n4 /d');
  system.assignQuorums?.('n2', majorityOf(left), left);
  expect(command('n2')).toBe('store 3 n1,n3,n4,n2 n1,n3,n4 /d');
});

test('scenes get both settings, unless the change has a fault of its own', () => {
  const mixedIn = (nemesis: string) =>
    mixedSettingsOf(open(sizes, { ...scenes, quorums: '4/3/3', changeTo: '3/2/2', nemesis }).plan.schedule);
  expect(mixedIn('quorum:scenes')).toMatchObject({ from: { nodes: 4 }, to: { nodes: 3 }, members: ['n1', 'n2', 'n3'] });
  expect(mixedIn('quorum:scenes,quorum-change')).toBeUndefined();
});

test.each([
  ['keep their order', { ...sizes, quorums: of('a', 'b', 'c') }, { changeTo: of('a', 'c') }],
  [
    'n4 would join and n3 would leave at once',
    weights,
    { quorums: '3/2/2', changeTo: of('n1', 'n2', 'n4'), unsafeQuorums: true },
  ],
  ['adds or removes one node, not 2', members, { quorums: '3/2/2', changeTo: '5/3/3', unsafeQuorums: true }],
  ['message schedules need all nodes from the start', sizes, { changeTo: '4/3/3', ...scenes }],
  ['they need "changeQuorums: rolling-restart"', members, { quorums: '4/3/3', changeTo: '3/2/2', ...scenes }],
  ['name the quorums before and after the change', members, { changeTo: '4/3/3' }],
])('a change is refused: %s', (message, keys, asked) => {
  expect(() => open(keys, asked)).toThrow(message);
});

test.each([sizes, members])('two new nodes join one after the other, %#', (keys) => {
  const [step] = open(keys, { quorums: '3/2/2', changeTo: '5/3/3' }).plan.schedule.steps;
  const stations = [3, 4, 5].map((count) => ({ nodes: Array.from({ length: count }, (_, place) => `n${place + 1}`) }));
  expect(step?.plan).toMatchObject({ fault: { way: { stations } } });
});

const learners = {
  ...members,
  members: { ...members.members, learner: { add: async () => true, promote: async () => true } },
};
const reconfig = {
  ...weights,
  settings: { live: 'no' },
  reconfigure: { perform: async () => true, settings: { live: 'yes' } },
};

test.each([
  [learners, {}, '5', { stated: { name: 'learners', moved: ['n4', 'n5'] } }],
  [learners, {}, of('n1', 'n2', 'n4'), { stated: { name: 'learners', moved: ['n3', 'n4'] } }],
  [reconfig, { set: ['live=yes'] }, '5', { stated: { name: 'reconfig', moved: ['n4', 'n5'] } }],
  [members, {}, '4', { member: 'n4' }],
  [reconfig, {}, '4', {}],
])('only a stated procedure takes the place of the usual change, %#', (keys, asked, changeTo, procedure) => {
  const [step] = open(keys, { quorums: '3', changeTo, ...asked }).plan.schedule.steps;
  expect(step?.plan).toHaveProperty('fault.procedure', { nodes: expect.any(Array), ...procedure });
});

test('a model needs quorums, or a majority whose weights can be set', () => {
  const broken = [{ path: ['quorumModel'] }];
  expect(brokenRules({ process: 'store', quorumModel: { rounds: 'elected' } })).toMatchObject(broken);
  expect(brokenRules({ ...weights, process: 'store', needs: 2 })).toMatchObject(broken);
  expect(brokenRules({ ...weights, compose: 'compose.yaml' })).toEqual([]);
});
