import { expect } from 'vitest';
import type { FindingReport } from '#systems';
import { findings, isDetection } from '#systems';
import { isShort, test } from './testing/acceptance-test.ts';
import { ballotproof, expectJson } from './testing/ballotproof.ts';

const shown = isShort ? findings.filter(({ name }) => name === 'etcd-stale-reads') : findings;

for (const { name, kind } of shown) {
  const [tries, detectionsMin] = isShort ? [1, 1] : kind === 'real bug' || kind === 'new bug' ? [3, 2] : [10, 9];
  test(`${name} reproduces, and its control stays valid`, async ({ shell }) => {
    const options = ['--tries', String(tries), '--json', '--store', shell.storeDirectory];
    const report = expectJson<FindingReport>(await ballotproof(shell, ['findings', name, ...options]));
    const convicted = report.shown.filter(isDetection);
    expect.soft(convicted.length, JSON.stringify(report.shown)).toBeGreaterThanOrEqual(detectionsMin);
    expect(report.controls.filter(({ verdict }) => verdict !== 'valid')).toEqual([]);
    expect(report.controls).toHaveLength(tries);
  });
}
