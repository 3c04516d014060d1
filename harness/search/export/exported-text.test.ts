import { expect, test } from 'vitest';
import { unwrapped } from '#foundation';
import { expectOneScreen } from '../../../cli/testing/screen-limits.ts';
import { toldCrash } from '../../report/testing/long-failure.ts';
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

test('a long crash with many files keeps its warning, its failed replay and its next command on one screen', () => {
  const names = Array.from({ length: 30 }, (_, at) => `run/nodes/n${at}/socket`);
  const text = exportedText(
    {
      ...exported,
      ...toldCrash,
      trial: { reason: 'it has another history' },
      contents: names.map((name) => ({ name, purpose: 'a log' })),
      leftOut: names.map((what) => ({ what, why: 'it is no regular file' })),
      missing: names,
      warnings: ['The definition seems to have a password.'],
    },
    'store/latest',
    'nowhere',
  );
  expectOneScreen(text);
  expect(unwrapped(text)).toMatch(/only 32 bytes\n.*does not replay.*\nWarning: .*password[^]*tar -xOzf bug.tar.gz/);
});
