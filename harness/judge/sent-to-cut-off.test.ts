import { expect, test } from 'vitest';
import type { Op } from '#checker';
import { factsOfHistory } from './testing/facts-of-history.ts';
import { type TimedCall, timedHistory } from './testing/timed-history.ts';

const fault = { kind: 'partition', variant: 'clients', grudge: { n2: ['clients'] } };

test.each<[Partial<TimedCall>, string]>([
  [{ answeredBy: 'n2', errorKind: 'timeout' }, 'may'],
  [{ errorKind: 'not-leader' }, 'may'],
  [{ errorKind: 'timeout' }, 'must'],
  [{ answeredBy: 'n3', errorKind: 'timeout' }, 'must'],
  [{ answeredBy: 'n2', at: 12 }, 'must'],
])('while clients cannot reach n2, a failure with %j at n1 means that writes %s succeed', (failure, prediction) => {
  const ops = timedHistory([{ at: 3, f: 'write', value: 1, type: 'fail', ...failure }], [[1, 9]]).map(
    (op): Op => (op.f === 'kill' ? { ...op, f: 'partition', value: { ...(op.value as object), fault } } : op),
  );
  expect(factsOfHistory(ops, 'register').windows).toMatchObject([{ prediction }]);
});
