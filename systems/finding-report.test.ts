import { expect, test } from 'vitest';
import { findingsVerdict, findingText } from './finding-report.ts';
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

test('a run that fails in another way is no detection', () => {
  const finding = findings.find(({ name }) => name === 'etcd-stale-reads') ?? expect.fail('no such finding');
  const control = { verdict: 'valid', sentence: '', seconds: 1, directory: null } as const;
  const other = { ...control, verdict: 'invalid', sentence: 'n1 ended by itself.', isOtherFailure: true } as const;
  const report = { version: 1, name: finding.name, shown: [other], controls: [control] } as const;
  expect(findingsVerdict([report])).toBe('unknown');
  expect(findingText(finding, report)).toMatch(/detected in 0 of 1.*without the symptom "Stale read": n1 ended/s);
});
