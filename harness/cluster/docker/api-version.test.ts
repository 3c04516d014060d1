import { expect, test } from 'vitest';
import { negotiatedVersion } from './api-version.ts';

test.each([
  { oldest: '1.12', newest: '1.41', wanted: '1.41' },
  { oldest: '1.24', newest: '1.54', wanted: '1.41' },
  { oldest: '1.44', newest: '1.54', wanted: '1.44' },
  { oldest: '1.12', newest: '1.9', wanted: '1.9' },
])('an engine that supports API versions $oldest to $newest is called with $wanted', ({ oldest, newest, wanted }) => {
  expect(negotiatedVersion({ oldest, newest })).toBe(wanted);
});
