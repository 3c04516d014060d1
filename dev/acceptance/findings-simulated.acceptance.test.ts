import { test } from './testing/acceptance-test.ts';
import { expectFinding } from './testing/expect-finding.ts';
import { trackRecord } from './testing/track-record.ts';

for (const name of trackRecord('sim'))
  test(`${name} is found, and its comparison run passes`, { tags: ['simulator'] }, ({ shell }) =>
    expectFinding(shell, name),
  );

test(
  'Patroni loses writes in a failover, unless it is synchronous',
  { tags: ['simulator', 'patroni', 'etcd'] },
  ({ shell }) => expectFinding(shell, 'patroni-failover', '--environment', 'sim'),
);
