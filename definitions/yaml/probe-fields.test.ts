import { existsSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { loadText, register } from './testing/load-text.ts';
import { storeServer } from './testing/store-server.ts';

const at = { name: 'n1', index: 0, address: '127.0.0.1', port: 7000, all: ['n1', 'n2'] };
const program = `while read -r line; do
  case $line in *crash*) exit 1;; *pid*) value=$$;; *echo*) value=$line;; *) value='{"role":"primary","term":4}';; esac
  echo '{"type":"ok","value":'"$value}"
done`;
const load = (...lines: readonly string[]) =>
  loadText(['process: run', 'client: sh client.sh {address}', 'agreeSeconds: 1', ...lines], { 'client.sh': program });
const none = (): string => 'no response';

test.each<readonly [string, unknown]>([
  ['{ command: "test {port} = 7000" }', true],
  ['{ command: exit 1 }', false],
  ['{ command: echo False }', false],
  ['{ command: echo n1 }', true],
  ['{ command: echo n2 }', false],
  ['{ command: echo standby }', 'no response'],
  ['{ command: echo standby, part: . == primary }', false],
  ['{ command: exit 2 }', 'no response'],
  ['{ command: "echo KeyError >&2; exit 1" }', 'no response'],
  ['{ command: "./missing | cat" }', 'no response'],
  ['{ command: "echo connection refused >&2 | cat" }', 'no response'],
  ['{ ask: crash }', 'no response'],
  ['{ ask: state, part: role == primary }\nterm: term', { term: 4 }],
  ['{ command: exit 0 }\nterm: { ask: state, part: term }', { term: 4 }],
  ['{ command: exit 0 }\nterm: { command: "echo >>terms; wc -l <terms" }', 'no response'],
  ['{ command: test ! -e deposed }\nterm: { command: "touch deposed; echo 5" }', false],
])('leader: %s gives %j', async (probe, answer) => {
  expect(await load(`leader: ${probe}`).leader?.(at, {}).catch(none)).toEqual(answer);
});

test.each([
  [200, true],
  [503, false],
  [500, 'no response'],
])('status %i at a named port gives %j', async (status, answer) => {
  await using server = await storeServer(() => [status, { state: 'running' }]);
  const { leader, ready } = load(
    'ports: { rest: 8008 }',
    'leader: { request: GET /primary, port: rest, status: 200 }',
    'ready: { request: GET /health, port: rest }',
  );
  const node = { ...at, namedPorts: { rest: server.port } };
  expect(await leader?.(node, {}).catch(none)).toBe(answer);
  expect(await ready(node, {}).catch(() => false)).toBe(status === 200);
});

test('ready, digest and localRead take commands and questions', async () => {
  await expect(load('ready: { command: echo accepting }').ready(at, {})).resolves.toBeTruthy();
  await expect(load('ready: { command: "echo starting; exit 1" }').ready(at, {})).rejects.toThrow('starting');
  expect(await load('digest: { ask: state, applied: term, hash: role }').digest?.(at, {})).toEqual({
    applied: 4,
    hash: 'primary',
  });
  for (const probe of ['{ command: "echo {key}" }', '{ ask: echo, part: key }'])
    expect(await load(`localRead: ${probe}`).localRead?.(at, {}, "Ann's seat")).toBe("Ann's seat");
});

test('a crash in a pipeline is not the value null', async () => {
  await expect(load('localRead: { command: "./missing {key} | cat" }').localRead?.(at, {}, 'k')).rejects.toThrow(
    'missing',
  );
  expect(await load('localRead: { command: "echo {key} not found >&2" }').localRead?.(at, {}, 'k')).toBeNull();
});

test('one program answers the questions to a node, until the cluster is removed', async () => {
  const removal = new AbortController();
  onTestFinished(() => removal.abort());
  const { localRead } = load('localRead: { ask: pid }');
  const pidAt = async (name: string) => Number(await localRead?.({ ...at, name, removed: removal.signal }, {}, 'k'));
  const pid = await pidAt('n1');
  expect(await pidAt('n2')).not.toBe(pid);
  expect(await pidAt('n1')).toBe(pid);
  removal.abort();
  await expect.poll(() => existsSync(`/proc/${pid}`), { timeout: 10_000 }).toBe(false);
});

test.each([
  ['leader: ./is-leader', 'write { command: COMMAND }'],
  ['leader: { ask: leader }', 'add "client"'],
  ['leader: { command: a, request: GET / }', 'exactly one of'],
  ['leader: { request: GET /, port: rest }', '"ports" has no port "rest"'],
  ['ready: { command: a, status: 200 }', '"status" has no effect'],
  ['ready: { command: "a {key}" }', 'unknown placeholder {key}'],
])('%s is refused', (line, message) => {
  expect(() => loadText(['process: run', register, line])).toThrow(message);
});
