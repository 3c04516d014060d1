import { test } from './testing/acceptance-test.ts';
import { expectFinding } from './testing/expect-finding.ts';

/** One for each bundled system that neither the track record nor a long test starts. */
const names = [
  'mariadb-lost-updates',
  'galera-lost-updates',
  'postgres-long-fork',
  'mongodb-default-write-concern',
  'rabbitmq-partition',
];

for (const name of names)
  test(`${name} is found, and its comparison run passes`, { tags: ['docker'] }, ({ shell }) =>
    expectFinding(shell, name),
  );
