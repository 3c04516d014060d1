import { expect, test } from 'vitest';
import { seededRng } from '#foundation';
import { DefiniteFailure } from '../definition.ts';
import { finalCheckOf } from '../workload-definition.ts';
import { loadText, register } from './testing/load-text.ts';
import { type Answer, type Asked, storeServer } from './testing/store-server.ts';

const client = 'client: ./client {address}';
const load = (operations: string, ...more: readonly string[]) =>
  loadText(['process: run', `operations: { ${operations} }`, 'eventually: ./check', ...more]);

function drawn(operations: string, count: number, ...more: readonly string[]) {
  const workload = load(operations, ...more).customWorkloads?.['operations'];
  const rng = seededRng(1);
  return Array.from({ length: count }, (_, number) => workload?.next(number, rng));
}

async function performed(operation: string, answer: (asked: Asked) => Answer) {
  await using server = await storeServer(answer);
  const at = { name: 'n1', index: 0, address: '127.0.0.1', port: server.port, all: ['n1'] };
  const session = await load(`op: ${operation}`, 'fail: 409').workloads['operations']?.(at, {});
  const value = drawn(`op: ${operation}`, 7)[6]?.value;
  const result = await session
    ?.perform('op', value)
    .catch((error: unknown) => (error instanceof DefiniteFailure ? 'fail' : 'info'));
  session?.close?.();
  return { value, result, session };
}

test('the value of a request is that of its placeholder, or a list of them', () => {
  const values = (path: string) => drawn(`pay: "POST ${path}"`, 3).map((op) => op?.value);
  expect(values('/{unique}?again={unique}')).toEqual([1, 2, 3]);
  expect(values('/{shared:2}/{unique}').join(' ')).toBe('1,1 1,2 2,3');
  expect(values('/')).toEqual([null, null, null]);
  expect(new Set(drawn('pay: "POST /{random:1-2}/{random:1-2}"', 99).map((op) => JSON.stringify(op?.value))).size).toBe(
    4,
  );
});

test('a weight makes an operation more frequent', () => {
  const ops = drawn('a: POST /a, b: { request: POST /b, weight: 9 }', 1000);
  expect(ops.filter((op) => op?.f === 'b').length / 1000).toBeCloseTo(0.9, 1);
});

test('a request has the values that the history records', async () => {
  const { value, result } = await performed(
    `{ request: 'POST /{random:1-999} {"id":{unique},"n":{random:1-999}} -> got', headers: { Colour: "{random:red,blue}" } }`,
    ({ key, headers, body }) => [200, { got: [Number(key), headers['colour'], ...Object.values(JSON.parse(body))] }],
  );
  expect(value).toHaveLength(4);
  expect(result).toEqual(value);
});

test.each<readonly [string, Answer, unknown]>([
  ['POST /', [202, 'queued'], 'queued'],
  ['POST /', [200, false], false],
  ['POST /', [409, ''], 'fail'],
  ['POST /', [404, ''], 'info'],
  ['"POST /{unique} -> id == {unique}"', [200, { id: 7 }], 7],
  ['"POST /{unique} -> id == {unique}"', [200, { id: 8 }], 'info'],
  ['{ request: GET /, read: true }', [404, ''], null],
  ['{ request: GET /, read: true, statusBelow: 500 }', [401, 'no'], 401],
  ['{ request: GET /, read: true, statusBelow: 500 }', [302, '', { Location: 'https://127.0.0.1/' }], 302],
  ['{ request: GET /, read: true, statusBelow: 500 }', [502, ''], 'info'],
  ['{ request: GET /, read: true, statusBelow: 400 }', [404, ''], 'info'],
])('%s with the answer %j gives %j', async (operation, answer, result) => {
  expect(await performed(operation, () => answer)).toMatchObject({ result });
});

test.each<readonly [Answer, number | undefined]>([
  [[200, ''], undefined],
  [[403, ''], 403],
  [[503, ''], undefined],
  [[302, '', { Location: '/login?next=home' }], 302],
  [[302, '', { Location: '/authors' }], undefined],
])('a read with the first answer %j is denied with %s', async (first, deniedWith) => {
  const answers = [first];
  const { session } = await performed('{ request: GET /, read: true }', () => answers.pop() ?? [200, '']);
  expect(session).toHaveProperty('deniedWith', deniedWith);
});

test('a program gets a key and a value', () => {
  const [op] = drawn(
    'book: { key: "s{shared}", value: { guest: "{unique}", more: [5, true, "g{unique}"] } }',
    1,
    client,
  );
  expect(op).toEqual({ f: 'book', key: 's1', value: { guest: 1, more: [5, true, 'g1'] } });
});

test('the check follows only the own workload, or else each', () => {
  const both = load('a: POST /a', register);
  expect(Object.keys(both.workloads)).toEqual(['operations', 'register']);
  expect(finalCheckOf(both, 'register')).toBeNull();
  expect(finalCheckOf(both, 'register,operations')).not.toBeNull();
  expect(finalCheckOf(loadText(['process: run', register, 'eventually: ./check']), 'register')).not.toBeNull();
});

test.each([
  ['', '"operations" is empty'],
  ['a: "POST /{uniqe}"', 'unknown placeholder {uniqe}'],
  ['a: "POST /{random:9-1}"', '{random:9-1} is not valid'],
  ['a: "POST /{shared:0}"', '{shared:0} is not valid'],
  ['a: { value: 1 }', 'or the key "client"'],
  ['a: { value: {unique} }', 'quotes'],
  ['a: { request: POST /, key: k }', 'are for a client program'],
  ['a: { request: POST /, statusBelow: 500 }', 'needs "read: true"'],
  ['a: POST /, b: {}', 'either all operations are requests'],
])('the operations { %s } are refused', (operations, message) => {
  expect(() => load(operations)).toThrow(message);
});

test('operations without a check are refused, unless recovery is promised', () => {
  const lines = ['process: run', 'operations: { a: POST /a }'];
  expect(() => loadText(lines)).toThrow('need a check');
  expect(loadText([...lines, 'promisesRecovery: true']).finalCheck).toBeUndefined();
});
