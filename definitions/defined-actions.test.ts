import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { suiteFolder } from '#foundation/testing';
import type { ActionRequest, ClusterNode } from '#interfaces';
import { attemptAction } from './defined-actions.ts';
import type { SystemDefinition } from './definition.ts';
import { loadYamlDefinition } from './yaml/load-yaml-definition.ts';
import { type Answer, storeServer } from './yaml/testing/store-server.ts';

const folder = suiteFolder('ballotproof-actions-');

function withActions(actions: string): SystemDefinition {
  const register = 'register: { read: "GET /{key}", write: "PUT /{key} {value}" }';
  writeFileSync(
    join(folder, 'store.yaml'),
    ['process: store', 'secrets: [TOKEN]', register, `actions: ${actions}`].join('\n'),
  );
  return loadYamlDefinition(join(folder, 'store.yaml'));
}

type How = Partial<Pick<ActionRequest, 'name' | 'member' | 'number' | 'runBeside'>> &
  Readonly<{ port?: number; timeoutMs?: number }>;

/** Tries the action `act`, or another one, on n2. */
function attempt(definition: Pick<SystemDefinition, 'actions'>, how: How = {}): Promise<void> {
  const { name = 'act', member, port = 7000, number = 0, timeoutMs = 20_000, runBeside } = how;
  const all = ['n1', 'n2', 'n3'];
  const node = (own: string): ClusterNode => ({ name: own, index: all.indexOf(own), address: '127.0.0.1', port, all });
  const secrets = { TOKEN: 'a long secret' };
  const at = { node: 'n2', client: { host: '127.0.0.1', port }, adminPort: null };
  const nodeAt = (): ClusterNode => ({ ...node('n2'), cluster: all.map(node) });
  return attemptAction(
    { name, member, number, at, runBeside },
    { definition, settings: secrets, secrets, nodeAt, timeoutMs },
  );
}

test('a request succeeds only if the node itself confirms it, and each attempt names the next other node', async () => {
  const answers: Answer[] = [
    [200, { done: true }],
    [200, { done: false }],
    [202, { done: true }],
    [503, 'no leader'],
    [307, '', { location: 'http://127.0.0.1:1/move' }],
  ];
  const paths: string[] = [];
  await using server = await storeServer(({ path }) => answers[paths.push(path) - 1] ?? null);
  const definition = withActions('{ act: "POST /move?from={node}&to={other}&id={otherNumber} -> done" }');
  await attempt(definition, server);
  for (const reason of ['false instead of true', 'with 202', '503: no leader', 'not a node of the cluster'])
    await expect(attempt(definition, { port: server.port, number: 1 })).rejects.toThrow(reason);
  expect(paths.slice(0, 2)).toEqual(['/move?from=n2&to=n3&id=3', '/move?from=n2&to=n1&id=1']);
});

test('a command runs in the folder of the definition, or else in the container, and its secrets are hidden', async () => {
  const definition = withActions('{ act: { command: "echo {node} {port} {TOKEN} | tee said; exit {otherIndex}" } }');
  await attempt(definition, { number: 1 });
  expect(readFileSync(join(folder, 'said'), 'utf8')).toBe('n2 7000 a long secret\n');
  await expect(attempt(definition)).rejects.toThrow(/^the command exited with status 2: n2 7000 (?!a long)/);
  const runBeside = vi.fn<(script: string) => Promise<string>>(async () => '');
  await attempt(definition, { runBeside });
  expect(runBeside.mock.calls).toEqual([[expect.stringMatching(/^echo n2 7000 "\$\{TOKEN/)]]);
});

test('each step of a learner has its own request', async () => {
  const paths: string[] = [];
  await using server = await storeServer(({ path }) => (paths.push(path) > 0 ? [200, ''] : null));
  const learner = '{ add: "POST /learn/{other}", promote: "POST /promote/{other}" }';
  const definition = withActions(
    `{ promote: POST /action }\nmembers: { remove: "POST /out/{other}", learner: ${learner} }`,
  );
  for (const name of ['add-learner', 'promote', 'remove'])
    await attempt(definition, { port: server.port, name, member: 'n3' });
  expect(paths).toEqual(['/learn/n3', '/promote/n3', '/out/n3']);
});

test('a function has failed if it returns false or does not end, and is then told so', async () => {
  await expect(attempt({ actions: { act: async () => false } })).rejects.toThrow('it returned false');
  let script: Promise<string> | undefined;
  const actions: SystemDefinition['actions'] = { act: (_at, _s, { run }) => (script = run('sleep 60')) };
  await expect(attempt({ actions }, { timeoutMs: 1 })).rejects.toThrow('no response within 1 ms');
  await expect(script).rejects.toThrow('was ended by SIGKILL');
});

test.each([
  ['{ kill: POST /kill }', '"kill" is already a fault'],
  ['{ "a,b": POST /x }', 'may contain only letters'],
  ['{ act: compact }', 'has to begin with a method'],
  ['{ act: { at: leader } }', 'needs either "request" or "command"'],
  ['{ act: { command: "ctl {prot}" } }', 'unknown placeholder {prot}'],
  ['{ act: { comand: ctl } }', 'did you mean "command"'],
])('the actions %s are refused with their line', (actions, message) => {
  expect(() => withActions(actions)).toThrow(message);
  expect(() => withActions(actions)).toThrow('store.yaml:4');
});
