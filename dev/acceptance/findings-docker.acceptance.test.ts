import { test } from './testing/acceptance-test.ts';
import { expectFinding } from './testing/expect-finding.ts';
import { trackRecord } from './testing/track-record.ts';

for (const name of trackRecord('docker'))
  test(`${name} is found, and its comparison run passes`, { tags: ['docker'] }, ({ shell }) =>
    expectFinding(shell, name),
  );
