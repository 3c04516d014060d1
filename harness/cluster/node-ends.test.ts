import { expect, test } from 'vitest';
import { NodeEnds } from './node-ends.ts';
import type { NodeLog } from './node-log.ts';

test.each([
  [false, 0, true],
  [true, 1, true],
  [true, 0, false],
])('with restartsOnlyOnFailure %s, status %i is allowed: %s', async (restartsOnlyOnFailure, code, isAllowed) => {
  const ends = new NodeEnds({
    node: 'worker',
    log: {} as NodeLog,
    stopCodes: undefined,
    allowedExits: [],
    restarts: true,
    restartsOnlyOnFailure,
    excuses: () => [],
    isClosed: () => false,
    onUnexpectedExit: () => undefined,
  });
  const life = { askedEnd: 'none', recovery: null, end: null } as const;
  expect([ends.isIntended(life, { code }), await ends.isExpected(life, { code })]).toEqual([isAllowed, isAllowed]);
});
