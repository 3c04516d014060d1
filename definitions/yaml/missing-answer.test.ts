import { expect, test } from 'vitest';
import { loadText, register } from './testing/load-text.ts';
import { type Answer, type Asked, storeServer } from './testing/store-server.ts';

const at = { name: 'n1', index: 0, address: '127.0.0.1', all: ['n1'] };

/** A store with its own answer for a missing key. The key `broken` has a real error with the same status. */
function storeWith(status: number): (asked: Asked, data: Map<string, string>) => Answer {
  let requests = 0;
  return ({ method, key, body }, data) => {
    if (key === 'broken') return [status === 200 ? 500 : status, 'no quorum'];
    if (method === 'PUT') data.set(key, body);
    const value = data.get(key);
    return value === undefined ? [status, `${key} not found (request ${requests++})`] : [200, value];
  };
}

test.each([
  ['500', 500],
  ['[400, 500]', 400],
  ['{ text: not found }', 200],
  ['{ status: 404, text: not found }', 404],
])('"missing: %s" tells a missing key from an error', async (missing, status) => {
  await using server = await storeServer(storeWith(status));
  const { ready, prepare, workloads } = loadText([
    'image: kv',
    `port: ${server.port}`,
    `missing: ${missing}`,
    register,
  ]);
  await ready(at, {});
  await prepare?.(at, {});
  const session = await workloads['register']?.(at, {});
  expect(await session?.perform('read', null, 'r12')).toBeNull();
  await expect(session?.perform('read', null, 'broken')).rejects.toThrow('no quorum');
  await session?.close?.();
});

test('without the key, the errors of the start name it', async () => {
  await using refusing = await storeServer(storeWith(500));
  await expect(loadText(['image: kv', `port: ${refusing.port}`, register]).ready(at, {})).rejects.toThrow(
    '"missing: STATUS"',
  );
  await using accepting = await storeServer(storeWith(200));
  await expect(loadText(['image: kv', `port: ${accepting.port}`, register]).prepare?.(at, {})).rejects.toThrow(
    '"missing: { text: TEXT }"',
  );
});

test.each([
  ['missing: 200', 'other answers have the status 200 too'],
  ['missing: 503\nnotLeader: 503', 'other answers have the status 503 too'],
  ['missing: {}', '"missing" is empty'],
])('%j is refused', (lines, expected) => {
  expect(() => loadText(['process: kv', lines, register])).toThrow(`kv.yaml:2: ${expected}`);
});
