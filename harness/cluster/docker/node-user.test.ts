import { expect, test } from 'vitest';
import { nodeUser } from './node-user.ts';

test('nodes run as the user who starts them, which in a rootless engine is root', () => {
  const user = { id: 1000, group: 1001 };
  expect(nodeUser({ isRootTheUser: false }, user)).toEqual(user);
  expect(nodeUser({ isRootTheUser: true }, user)).toEqual({ id: 0, group: 0 });
});
