import { expect, test } from 'vitest';
import { prepareRun } from '#harness/plan';
import type { StartInContainer, System } from '#interfaces';
import { equalRole, hitNodes, leaderNodes, predictWindow } from '#nemesis';
import { definedTitle } from '../audit/audit-defined.ts';
import type { SystemDefinition } from '../definition.ts';
import { checkedDefinition } from '../schema/checked-definition.ts';
import { type DefinedRunPlan, testedDefinition } from '../tested-definition.ts';
import { loadText, register } from '../yaml/testing/load-text.ts';

const shop = [
  'environment: { PORT: "{port}", DB: "{main-db}" }',
  'roles:',
  '  main-db: { process: "db {data} {port}" }',
  '  api: { count: 2, after: main-db, process: "api {index} {peers} {main-db:host} {main-db:port}", clients: true }',
  '  worker: { after: main-db, process: "work {api:{node}=@} {other-text}", restart: always, environment: { PORT: none } }',
];

function opened(
  given: readonly string[] | SystemDefinition,
  asked: object = {},
  nodes: readonly string[] | null = null,
) {
  const definition = 'workloads' in given ? given : loadText([...given, register]);
  const tested = testedDefinition({ name: 'shop', source: './shop.yaml', definition, nodes });
  return tested.open(prepareRun('register', { environment: 'sim', seed: '1', ...asked }, tested));
}

/** The nodes listen on the ports 0, 1, 2, and so on. */
function startOf(system: System, node: string) {
  const peers = Object.fromEntries(system.nodes.map((name, port) => [name, { host: 'h', port }]));
  const paths = { directory: '/', logFile: '/log', dataDirectory: '/own', installation: { node: '', sources: '' } };
  const listen = { host: 'h', port: system.nodes.indexOf(node) };
  const { args = [], env = {} } = system.process?.command({ ...paths, node, peers, isFirst: true, listen }) ?? {};
  return { script: args[1], env };
}

test('the plan lists the roles, those with clients first', () => {
  const { plan, profile } = opened(shop);
  expect(plan.roles).toEqual([
    { name: 'api', nodes: ['api1', 'api2'], servesClients: true, after: ['main-db'], isDataless: true },
    { name: 'main-db', nodes: ['main-db'], servesClients: false },
    {
      name: 'worker',
      nodes: ['worker'],
      servesClients: false,
      after: ['main-db'],
      restarts: true,
      isPortless: true,
      isDataless: true,
    },
  ]);
  expect(profile.title).toBe('shop, 2 api, main-db, worker');
});

test('a title never takes the name of a role for a plural', () => {
  const { plan } = opened(shop);
  const titleWith = (name: string): string =>
    definedTitle({ ...(plan as DefinedRunPlan), roles: [{ name, nodes: ['n1'], servesClients: true }] });
  expect([titleWith('postgres'), titleWith(equalRole)]).toEqual(['shop, one postgres', 'shop, one node']);
});

test.each([
  ['api2', 'api 1 h:0 h 2', { PORT: '1', DB: 'h:2' }],
  ['main-db', 'db /own 2', { PORT: '2', DB: 'h:2' }],
  ['worker', 'work api1=h:0,api2=h:1 {other-text}', { PORT: 'none', DB: 'h:2' }],
])('%s starts with the command and the variables of its role', (node, script, env) => {
  expect(startOf(opened(shop).system, node)).toEqual({ script: expect.stringContaining(script), env });
});

test('in a shared image, each role runs its process, and has its own port', () => {
  const lines = ['image: shop', ...shop.map((line) => line.replace('main-db: {', 'main-db: { port: 5432,'))];
  const { container, nodes } = opened(lines, { environment: 'docker' }).system;
  const scriptOf = (name: string) =>
    container?.script({ name, index: 0, address: '', all: nodes }, 'first', {} as StartInContainer);
  expect(['api2', 'main-db'].map(scriptOf)).toEqual(['api 1 api1:8080 main-db 5432', 'db /data 5432']);
});

test.each([
  ['', 'api2', 'may'],
  ['', 'worker', 'may'],
  ['', 'main-db', 'may'],
  ['api: { needs: 1,', 'api2', 'must'],
  ['api: { needs: 1,', 'worker', 'may'],
  ['worker: { needs: 0,', 'worker', 'must'],
])('with "%s", clients are served without %s: %s', (needs, killed, expected) => {
  const { nodes, quorums } = opened(shop.map((line) => line.replace(needs.replace(/ needs.*/, ''), needs))).system;
  expect(predictWindow({ kind: 'kill', nodes: [killed] }, nodes, quorums)).toBe(expected);
});

test.each([
  [[], 'may'],
  [['needs: 1'], 'must'],
])('with one acceptor and %j, clients are served without a proposer: %s', (needs, expected) => {
  const lines = ['nodes: 1', 'process: vote {port}', 'proposers: { process: "ask {port}" }', ...needs];
  const { nodes, quorums } = opened(lines).system;
  expect(predictWindow({ kind: 'kill', nodes: ['p1'] }, nodes, quorums)).toBe(expected);
});

test.each([
  ['power@p1', ['p1']],
  ['power@all', ['p1', 'p2', 'n1']],
  ['compact@all', ['p1', 'p2', 'n1']],
])('with "proposers", %s hits %j', (nemesis, nodes) => {
  const lines = ['nodes: 1', 'process: vote {port} {data}', 'proposers: { process: "ask {port}" }'];
  const { plan } = opened([...lines, 'actions: { compact: POST /compact }'], { nemesis });
  expect(plan.schedule.steps[0]?.plan).toMatchObject({ fault: { nodes } });
});

test('a role with quorums has their number of nodes, and gets the faults along them', () => {
  const lines = [
    'roles:',
    '  voter: { quorums: 3/2/2, process: "vote {port} {data}" }',
    '  front: { count: 2, clients: true, process: "ask {voter} {classic}" }',
  ];
  const { system } = opened(lines, { quorums: '4/3/2', nemesis: 'quorum' });
  expect(system.nodes.join()).toBe('front1,front2,voter1,voter2,voter3,voter4');
  expect([0b001101, 0b000111].map((set) => system.quorums.isClassic(set))).toEqual([true, false]);
  expect(() => opened([...lines, '  third: { process: x }'], { nemesis: 'quorum' })).toThrow('With roles');
});

test('the leader may be in a role without clients', () => {
  const lines = shop.map((line) => line.replace('main-db: {', 'main-db: { count: 2, leader: GET /role -> leads,'));
  expect(leaderNodes(opened(lines, { nemesis: 'kill@leader' }).plan)).toEqual(['main-db1', 'main-db2']);
});

const withMembers = [
  'roles:',
  '  api: { count: 3, clients: true, process: api, leader: GET /role -> leads }',
  '  db: { count: 3, process: db, ready: GET /, leader: GET /role -> leads, members: { remove: POST /out } }',
];

test.each([{}, { when: 'any' }])('with %j, only the role with "members" gets their changes', (asked) => {
  const { plan } = opened(withMembers, { nemesis: 'remove-member,replace-member', timeLimit: '200', ...asked });
  const hit = plan.schedule.steps.flatMap((step) =>
    step.plan.on === 'nodes' ? hitNodes(step.plan.fault) : step.plan.on === 'leader' ? `${step.plan.role}:leader` : [],
  );
  expect(new Set(hit.map((name) => name.replace(/\d$/, '')))).toEqual(new Set(['db', 'db:leader']));
  expect(() => opened(withMembers, { nemesis: 'remove-member@api', ...asked })).toThrow('the role api needs "members"');
});

test('a role of a module has its own "progress"', () => {
  const given: SystemDefinition = {
    image: 'shop',
    roles: { db: { count: 3, progress: ({ name }) => `age ${name}` }, api: { clients: true } },
    ready: async () => true,
    workloads: { register: () => ({ perform: async () => null }) },
  };
  const { container, nodes } = opened(checkedDefinition(given, 'shop', '.'), { environment: 'docker' }).system;
  const scriptOf = (name: string) => container?.progressScript({ name, index: 0, address: '', all: nodes });
  expect(['api', 'db2'].map(scriptOf)).toEqual([null, 'age db2']);
});

test('the services of a Compose file can be roles', () => {
  const lines = ['compose: compose.yaml', 'roles: { db: {}, web: { services: [a, b], clients: true } }'];
  expect(loadText([...lines, register]).services).toEqual(['db', 'a', 'b']);
  expect(opened(lines, {}, ['a', 'b', 'db']).plan.roles?.map(({ nodes }) => nodes)).toEqual([['a', 'b'], ['db']]);
});

test('a module has roles too', () => {
  const given: SystemDefinition = {
    environment: () => ({ SHARED: '1' }),
    roles: {
      db: { process: () => 'db' },
      api: { clients: true, process: ({ role, peers }) => `${role} ${peers['db']}`, environment: () => ({ OWN: '2' }) },
    },
    ready: async () => true,
    workloads: { register: () => ({ perform: async () => null }) },
  };
  const { system } = opened(checkedDefinition(given, 'shop', '.'));
  expect(startOf(system, 'api')).toEqual({
    script: expect.stringContaining('api h:1'),
    env: { SHARED: '1', OWN: '2' },
  });
});

test.each([
  ['nodes: 3', ':6: "nodes" cannot stand beside "roles"; give each role a "count".'],
  ['  mail: { nodes: 2, process: x }', ':6: the number of the nodes of a role is called "count"'],
  ['  mail: { process: "x {wroker}" }', ':6: unknown placeholder {wroker}; did you mean "worker"?'],
  ['  mail: { process: x, after: apo }', 'which is no role; did you mean "api"?'],
  ['  mail: { process: x, after: mail }', 'would have to start after itself'],
  ['  mail: { count: 2 }', 'the role mail has no program'],
  ['  mail: { image: mail }', 'mail has no "process", and main-db has no image'],
  ['  mail: { process: x, faults: [kil] }', 'unknown fault "kil"'],
  ['  mail: { process: x, needs: 2 }', 'needs 2 nodes, but has 1'],
  ['  mail: { process: x, alarms: [oops] }', '"alarms" is the same for all roles'],
  ['members: { remove: POST /out }', 'move "members" into the role whose members change'],
  ['  kv: { process: x, count: 2, ready: GET /, members: { remove: POST /out } }', 'needs at least 3 nodes'],
  ['  kv: { process: x, count: 3, members: { remove: POST /out } }', 'the role kv needs "ready"'],
  [
    '  kv: { process: x, count: 3, ready: GET /, members: { remove: POST /out, join: { old: no } } }',
    ':6: "members" has the unknown setting "old"',
  ],
  ['  leader: { process: x }', 'has the name of a placeholder or of a target'],
  ['  api1: { process: x }', 'two roles have a node that is called api1'],
])('the further line "%s" is refused', (line, expected) => {
  expect(() => opened([...shop, line])).toThrow(expected);
});

test('a system needs a role with clients, and --nodes needs a role that it can mean', () => {
  expect(() => opened(shop.map((line) => line.replace(', clients: true', '')))).toThrow('no role serves clients');
  expect(() => opened(shop, { nodes: '5' })).toThrow('--nodes does not say which role it means');
});

test('some role has to get faults', () => {
  expect(() => opened(['roles: { kv: { process: kv, faults: [] } }'])).toThrow('no role may get a fault');
});
