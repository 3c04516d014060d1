import { expect } from 'vitest';
import type { FindingReport } from '#systems';
import { findings } from '#systems';
import { isShort, test } from './testing/acceptance-test.ts';
import { ballotproof, expectJson } from './testing/ballotproof.ts';

const tries = isShort ? 1 : 10;
const shown = isShort ? findings.slice(0, 1) : findings;

for (const { name } of shown) {
  test(`${name} reproduces, and its control stays valid`, async ({ shell }) => {
    const options = ['--tries', String(tries), '--json', '--store', shell.storeDirectory];
    const report = expectJson<FindingReport>(await ballotproof(shell, ['findings', name, ...options]));
    const convicted = report.shown.filter(({ verdict }) => verdict === 'invalid');
    expect.soft(convicted.length, JSON.stringify(report.shown)).toBeGreaterThanOrEqual(Math.ceil(tries * 0.9));
    expect(report.controls.filter(({ verdict }) => verdict !== 'valid')).toEqual([]);
    expect(report.controls).toHaveLength(tries);
  });
}
