import { expect, test } from 'vitest';
import { storeServer } from '../../definitions/yaml/testing/store-server.ts';
import { stateHash } from './state-hash.ts';

/** The hash of a member with one key, which has had `value` since its start. */
async function hashOf({ latest = 35, compacted = 0, value = 'MQ==' }): ReturnType<typeof stateHash> {
  await using server = await storeServer(({ body }) => {
    const { revision = latest } = JSON.parse(body) as Readonly<{ revision?: number }>;
    if (revision < compacted) return [400, { code: 11, error: 'required revision has been compacted' }];
    return [200, { header: { revision: String(latest) }, kvs: [{ key: 'YQ==', value }] }];
  });
  return await stateHash({ name: 'n1', index: 0, address: '127.0.0.1', port: server.port, all: ['n1'] });
}

test('members with nearly the same revision are compared at the same one', async () => {
  const [first, ahead, other] = await Promise.all([hashOf({}), hashOf({ latest: 38 }), hashOf({ value: 'Mg==' })]);
  expect(ahead).toEqual({ applied: 32, hash: first.hash });
  expect(other.hash).not.toBe(first.hash);
});

test('after a compaction, a member gives its latest revision', async () => {
  expect((await hashOf({ compacted: 34 })).applied).toBe(35);
});
