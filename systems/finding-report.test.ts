import { expect, test } from 'vitest';
import { findingText } from './finding-report.ts';
import { findings } from './findings.ts';

test('the report of a new bug, and only that, says that its makers have not confirmed it', () => {
  const unconfirmed = findings.filter((finding) =>
    findingText(finding, { version: 1, name: finding.name, shown: [], controls: [] }).includes('have not confirmed'),
  );
  expect(unconfirmed.map(({ name }) => name)).toEqual([
    'dqlite-truncation',
    'dqlite-no-leader',
    'etcd-swallowed-sync',
    'ovsdb-early-compaction',
  ]);
});
