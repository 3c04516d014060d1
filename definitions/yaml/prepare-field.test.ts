import { expect, test } from 'vitest';
import type { SteppedNode } from '#interfaces';
import { equalNodes } from '#nemesis';
import { definedSystem } from '../nodes/defined-system.ts';
import { loadText, register } from './testing/load-text.ts';
import { type Answer, storeServer } from './testing/store-server.ts';

const names = ['n1', 'n2', 'n3'];

/** Performs the steps on three containers, and returns what they got. n2 leads. */
async function performed(
  lines: readonly string[],
  answer: (node: string) => Answer = () => [200, ''],
): Promise<readonly string[]> {
  const asked: string[] = [];
  await using servers = new AsyncDisposableStack();
  const nodes: SteppedNode[] = [];
  const cluster: SteppedNode['address'][] = [];
  for (const node of names) {
    const server = await storeServer(({ method, path }) => {
      if (method === 'GET') return path === '/leads' ? [200, node === 'n2'] : [503, 'not prepared'];
      asked.push(`${node} ${decodeURIComponent(path).replaceAll(/:\d{5}/g, ':PORT')}`);
      return answer(node);
    });
    const client = { host: '127.0.0.1', port: servers.use(server).port };
    const runBeside = async (script: string): Promise<string> => String(asked.push(`${node} $ ${script}`));
    cluster.push({ node, client, adminPort: null, hasGivenPort: true });
    nodes.push({ address: { node, client, adminPort: null, hasGivenPort: true, cluster }, isRunning: true, runBeside });
  }
  const definition = loadText([
    ...lines,
    'image: kv',
    'port: 80',
    'ports: { raft: 7 }',
    'leader: GET /leads',
    register,
  ]);
  const system = definedSystem({
    name: 'kv',
    definition,
    settings: {},
    ...equalNodes(names),
    workload: 'register',
    image: null,
  });
  const areReady = (): Promise<readonly boolean[]> => Promise.all(cluster.map((at) => system.isReady(at)));
  system.firstSteps?.expect();
  expect(await areReady()).toEqual([true, true, true]);
  await system.firstSteps?.perform(nodes, new AbortController().signal);
  expect(await areReady()).toEqual([false, false, false]);
  return asked;
}

test('steps run in order, at the nodes that they name', async () => {
  const steps = [
    'POST /init?{nodes:raft}',
    'POST /join/{other}/{otherAddress:raft}',
    '{ request: "POST /follow/{otherAddress}", at: others }',
    '{ request: POST /create, at: leader }',
    String.raw`{ command: 'greet {node} \{x}', at: all }`,
  ];
  expect(await performed(['prepare:', ...steps.map((step) => `  - ${step}`)])).toEqual([
    'n1 /init?n1:7,n2:7,n3:7',
    'n1 /join/n2/n2:7',
    'n1 /join/n3/n3:7',
    'n2 /follow/n1:PORT',
    'n3 /follow/n1:PORT',
    'n2 /create',
    ...names.map((node) => `${node} $ greet ${node} {x}`),
  ]);
});

test('a step is repeated until it succeeds, and goes to another node only after "notLeader"', async () => {
  const statuses = [500, 421, 200];
  const asked = await performed(['prepare: POST /create', 'notLeader: 421'], () => [statuses.shift() ?? 0, '']);
  expect(asked).toEqual(['n1 /create', 'n1 /create', 'n2 /create']);
});

test('a step that never succeeds is reported with its line and the answer', async () => {
  await expect(performed(['startSeconds: 1', 'prepare: POST /create'], () => [400, 'bad name'])).rejects.toThrow(
    'kv.yaml:2: "prepare" did not succeed within 1 s: at n1, POST /create was answered with 400: bad name.',
  );
});

test.each([
  ['PSOT /init', 'For a shell command, write "{ command: ... }"'],
  ['{ request: POST /, at: leader }', '"at: leader" needs the key "leader"'],
])('"prepare: %s" is refused', (step, expected) => {
  expect(() => loadText(['process: kv', `prepare: ${step}`, register])).toThrow(expected);
});
