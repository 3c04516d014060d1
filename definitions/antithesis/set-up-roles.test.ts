import { expect, test } from 'vitest';
import { setUpRoles } from './set-up-roles.ts';

test.each([
  ['kv1=a kv2=a other=a', 'nodes:kv1,kv2,other'],
  ['api=a kv-1=b kv-2=b worker=a', 'api:api kv:kv-1,kv-2 worker:worker'],
  ['kv1=a kv2=b', 'kv1:kv1 kv2:kv2'],
  ['kv1=a api=b kv2=a', 'kv1:kv1 api:api kv2:kv2'],
  ['leader1=a leader2=a api=b', 'leader1:leader1 leader2:leader2 api:api'],
])('the services and images %s have the roles %s', (given, expected) => {
  const found = given.split(' ').map((pair) => ({ node: pair.slice(0, -2), origin: pair.slice(-1) }));
  expect(
    setUpRoles(found)
      .map(({ name, nodes }) => `${name}:${nodes.join()}`)
      .join(' '),
  ).toBe(expected);
});
