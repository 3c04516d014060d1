import { expect, test } from 'vitest';
import type { SeenAssertion } from '#checker';
import { metDemands, retestDemands } from './retest-demands.ts';

type Seen = Pick<SeenAssertion, 'kind' | 'result'>;
const seen = (fields: Seen): SeenAssertion => ({
  node: 'n1',
  message: 'no gap',
  mustHit: false,
  place: '',
  details: '',
  ...fields,
});

test.each<[Seen, readonly Seen[], boolean]>([
  [{ kind: 'always', result: 'false' }, [{ kind: 'always', result: 'true' }], true],
  [{ kind: 'always', result: 'false' }, [{ kind: 'always', result: 'declared' }], false],
  [{ kind: 'always', result: 'false' }, [], false],
  [{ kind: 'unreachable', result: 'false' }, [{ kind: 'unreachable', result: 'declared' }], true],
  [{ kind: 'unreachable', result: 'false' }, [], false],
])('after %j, a run with %j makes the check again: %s', (failed, later, isMade) => {
  const [key = ''] = retestDemands({ ops: [], assertions: [seen(failed)], allowed: [] }).keys();
  expect(metDemands({ ops: [], assertions: later.map(seen) }).includes(key)).toBe(isMade);
});

test('an assertion that was allowed to fail is not demanded', () => {
  const assertions = [seen({ kind: 'always', result: 'false' })];
  expect(retestDemands({ ops: [], assertions, allowed: ['no gap'] }).size).toBe(0);
});
