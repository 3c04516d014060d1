import { once } from 'node:events';
import { type AddressInfo, createServer } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { prepareRun } from '#harness/plan';
import { reproduceLine } from '#harness/report';
import type { StartInContainer } from '#interfaces';
import { type DefinitionOptions, testedDefinition } from '../tested-definition.ts';
import { loadText, register } from '../yaml/testing/load-text.ts';

const roles = ['process: acceptor {index} {data}', 'proposers: { process: "proposer {index} {acceptors:{number}=@}" }'];

function opened(
  lines: readonly string[],
  asked: Partial<DefinitionOptions & { environment: string }> = {},
  nodes: readonly string[] | null = null,
) {
  const tested = testedDefinition({
    name: 'kv',
    source: './kv.yaml',
    definition: loadText([...lines, register]),
    nodes,
  });
  return tested.open(prepareRun('register', { environment: 'sim', seed: '1', ...asked }, tested));
}

test('the quorums count only the acceptors, and the proposers get the clients', () => {
  const { plan, system } = opened([...roles, 'quorums: 3/2/2'], { quorums: '5/4/2' });
  expect([plan.nodes.join(), plan.roles?.[0]?.nodes, plan.concurrency]).toEqual([
    'p1,p2,n1,n2,n3,n4,n5',
    ['p1', 'p2'],
    4,
  ]);
  // The lowest two bits are the proposers.
  expect([0b0001101, 0b0000111, 0b1111100].map((set) => system.quorums.isClassic(set))).toEqual([true, false, false]);
});

test('--nodes is the number of acceptors, also in the command that repeats a run', () => {
  const run = opened([...roles, 'needs: majority'], { nodes: '4' });
  expect(run.profile.title).toBe('kv, 4 acceptors, 2 proposers');
  expect(reproduceLine(run, null)).toContain('--nodes 4 ');
});

test.each([
  ['p2', 'proposer 1 1=h:2,2=h:3'],
  ['n1', 'acceptor 0 /data'],
])('%s starts with the command of its role, and its number in that role', (node, expected) => {
  const { system } = opened([...roles, 'nodes: 2']);
  const peers = Object.fromEntries(system.nodes.map((name, port) => [name, { host: 'h', port }]));
  const paths = { directory: '/', logFile: '/log', dataDirectory: '/data', installation: { node: '', sources: '' } };
  const start = { ...paths, node, peers, isFirst: true, listen: { host: 'h', port: 9 } };
  expect(system.process?.command(start).args[1]).toContain(expected);
});

test('containers get the command of their role too', () => {
  const commands = ['command: [acceptor, "{index}"]', 'proposers: { command: [proposer, "{acceptors}"] }'];
  const { system } = opened(['image: kv', 'port: 80', 'nodes: 2', ...commands], { environment: 'docker' });
  const scriptOf = (name: string, index: number) =>
    system.container?.script({ name, index, address: '', all: system.nodes }, 'first', {} as StartInContainer);
  expect([scriptOf('p1', 0), scriptOf('n2', 3)]).toEqual([
    ['proposer', 'n1:80,n2:80'],
    ['acceptor', '1'],
  ]);
});

test('an acceptor is ready when a named port listens, and nobody asks it whether it leads', async () => {
  const server = createServer((socket) => void socket.resume()).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const { system } = opened([...roles, 'ports: { peer: 7000 }', 'leader: GET /status -> leads']);
  const at = {
    node: 'n1',
    client: { host: '127.0.0.1', port },
    hasGivenPort: true,
    namedPorts: { peer: port },
    adminPort: null,
  };
  expect([await system.isReady(at), await system.status(at, 1000), system.probes?.().errors]).toEqual([
    true,
    null,
    expect.toSatisfy((errors: object) => Object.keys(errors).length === 0),
  ]);
  server.close();
  expect([await system.isReady(at), system.refusal?.('n1')]).toEqual([
    false,
    expect.stringContaining('it has to listen'),
  ]);
});

test('services of a Compose file can be the proposers', () => {
  const lines = ['compose: compose.yaml', 'proposers: { services: front }', 'quorums: 3/2/2'];
  expect(opened(lines, {}, ['a', 'b', 'c', 'front']).plan.nodes).toEqual(['front', 'a', 'b', 'c']);
  expect(() => opened(lines, {}, ['a', 'b', 'c'])).toThrow('"proposers" names front, but the nodes are a, b, c');
});

test.each([
  [['process: kv {acceptors}'], 'unknown placeholder {acceptors}'],
  [['process: kv', 'proposers: { process: "kv {prot}" }'], 'kv.yaml:2: unknown placeholder {prot}'],
  [['process: kv', 'proposers: { command: kv }'], 'the proposers have a "command", but the acceptors have none'],
  [['process: kv', 'proposers: { services: a }'], '"services" selects nodes of "compose"'],
  [['compose: compose.yaml', 'proposers: { nodes: 2 }'], 'write "proposers: { services: [NAME] }"'],
  [[...roles, 'members: { remove: "DELETE /{other}" }'], '"members" cannot change a cluster with "proposers"'],
  [[...roles, 'nodes: 30'], 'at most 31 nodes, not 32'],
])('%j is refused', (lines, expected) => {
  expect(() => opened(lines)).toThrow(expected);
});
