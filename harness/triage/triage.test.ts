import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { preparePaxosRun } from '../../cluster-node/system/plan/prepare-paxos-run.ts';
import { violationOfKind } from '../failure/testing/violation-of-kind.ts';
import { runFiles, writeJson } from '../run/run-store.ts';
import { Triage, type TriageParts } from './triage.ts';

test('wrong data behind a new finding gets its own standing if it needs a fingerprint, or is from a custom check', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'ballotproof-triage-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  writeJson(runFiles(directory).plan, preparePaxosRun('register', { seed: '7', nodes: '3' }));
  const violations = [
    violationOfKind('lost'),
    violationOfKind('garbage'),
    { ...violationOfKind('paid twice'), isCustom: true },
  ];
  const standings = async (namesTriggers: boolean): Promise<unknown> => {
    const parts: Partial<TriageParts> = { known: [], baseline: null, explains: false, namesTriggers };
    return (await new Triage(parts as TriageParts).sort({ directory, violations })).map(({ standing }) => standing?.is);
  };
  expect(await standings(false)).toEqual(['new', undefined, 'new']);
  expect(await standings(true)).toEqual(['new', 'new', 'new']);
});
