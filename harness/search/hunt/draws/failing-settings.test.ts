import { expect, test } from 'vitest';
import { FailingSettings } from './failing-settings.ts';

test('a value is avoided once a workload has failed twice with it and never passed, if there is another value', () => {
  const failing = new FailingSettings([['a=1', 'a=2'], ['b=1', 'b=2'], ['c=1']]);
  const drawn = { workload: 'watch', set: ['a=1', 'b=1', 'c=1'] };
  failing.learn({ workload: 'watch', set: ['a=2', 'b=1'] }, 'valid');
  failing.learn(drawn, 'invalid');
  expect(failing.avoided(drawn)).toEqual(drawn.set);
  failing.learn(drawn, 'invalid');
  expect(failing.avoided(drawn)).toEqual(['a=2', 'b=1', 'c=1']);
  expect(failing.avoided({ ...drawn, workload: 'register' })).toEqual(drawn.set);
});

test('a rare value does not replace the usual one', () => {
  const failing = new FailingSettings([['size=0', 'size=0', 'size=9']]);
  const drawn = { workload: 'register', set: ['size=0'] };
  failing.learn(drawn, 'invalid');
  failing.learn(drawn, 'invalid');
  expect(failing.avoided(drawn)).toEqual(['size=0']);
});
