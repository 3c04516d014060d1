import { expect, test } from 'vitest';
import type { ExportedRun } from './export-run.ts';
import { exportedText } from './exported-text.ts';
import { Stage } from './stage.ts';

const exported: ExportedRun = {
  version: 1,
  archive: 'bug.tar.gz',
  sizeBytes: 1,
  page: 'bug/README.md',
  verdict: 'invalid',
  sentence: 'Stale read.',
  isShrunk: false,
  trial: null,
  members: [],
  contents: [],
  leftOut: [],
  missing: [],
  warnings: [],
};

test('a run that is not shrunk leads to "shrink", or to its result', () => {
  using store = new Stage();
  const from = store.pathOf('tries/register/1');
  expect(exportedText(exported, 'store/latest', from)).toContain('npx ballotproof shrink store/latest\n');
  store.putJson('shrunk/2/shrink.json', { from });
  store.putJson('shrunk/3/shrink.json', { from: 'another' });
  expect(exportedText(exported, 'store/latest', from)).toMatch(/npx ballotproof export \S*shrunk\/2\n/);
});
